import {
  astFromValue,
  type DocumentNode,
  type ExecutionArgs,
  type FieldNode,
  getNullableType,
  isListType,
  Kind,
  TypeInfo,
  visit,
  visitWithTypeInfo,
} from "graphql";
import { CURSOR_ARGUMENT } from "../platform/graphql/sharing.js";
import { encodeCursor, parseCursor } from "./cursor.js";
import type { LiveSource } from "./subscription.types.js";

/**
 * Returns the document with these cursors as the argument `after`, whether it had a variable there, a literal or nothing. So
 * the resolver checks them like any others. Of several cursors of one topic, the last counts.
 */
export function resumeAfter({ schema, document }: ExecutionArgs, cursors: readonly string[]): DocumentNode {
  if (cursors.length === 0) return document;
  const newest = [...new Map(cursors.map((cursor) => [parseCursor(cursor)?.tag, cursor])).values()];
  const types = new TypeInfo(schema);
  const leave = (field: FieldNode): FieldNode | undefined => {
    const type = types.getFieldDef()?.args.find(({ name }) => name === CURSOR_ARGUMENT)?.type;
    if (!type || types.getParentType() !== schema.getSubscriptionType()) return undefined;
    const value = astFromValue(isListType(getNullableType(type)) ? newest : cursors.at(-1), type)!;
    const others = field.arguments?.filter(({ name }) => name.value !== CURSOR_ARGUMENT) ?? [];
    const name = { kind: Kind.NAME, value: CURSOR_ARGUMENT } as const;
    return { ...field, arguments: [...others, { kind: Kind.ARGUMENT, name, value }] };
  };
  return visit(document, visitWithTypeInfo(types, { Field: { leave } }));
}

/** Returns the cursors after which a subscription starts; none if it sends states. */
export function startCursorsOf({ grant }: LiveSource): string[] {
  return ("grants" in grant ? grant.grants : [grant])
    .filter(({ newestOnly }) => !newestOnly)
    .map(({ topic, after, mark }) => encodeCursor({ ...topic, seq: after, mark }));
}
