import { Field, getMetadataStorage, ID, InputType, registerEnumType } from "type-graphql";
import type { EventDeclaration } from "../../event-log/declared-event.js";
import { MAX_FILTER_IDS } from "../../platform/graphql/filter-ids.js";
import { RoundTableEvent } from "../round-table/round-table-event.js";

// `declareEventKinds` fills these, because only the list of modules knows all events.
const RoundTableEventKind: Record<string, string> = {};
const valuesConfig: Record<string, { description: string }> = {};
const storedKinds = new Map<string, readonly string[]>();

registerEnumType(RoundTableEventKind, {
  name: "RoundTableEventKind",
  description:
    "A type of event. A value that begins with ANY stands for all types of an interface, also for future ones.",
  valuesConfig,
});

@InputType({
  description:
    "Selects events. An event must match each list that is given, and one value of the list is enough. An empty list matches nothing.",
})
export class RoundTableEventFilter {
  @Field(() => [RoundTableEventKind], { nullable: true, description: "Only events of these types." })
  kinds?: string[] | null;

  @Field(() => [RoundTableEventKind], {
    nullable: true,
    description: "Unlike the other lists, it names what to leave out: no events of these types are sent.",
  })
  exceptKinds?: string[] | null;

  @Field(() => [ID], {
    nullable: true,
    description: `Only events about these recommendations, or about their amendments, comments, motions and ballots. At most ${MAX_FILTER_IDS}.`,
  })
  recommendationIds?: string[] | null;

  @Field(() => [ID], {
    nullable: true,
    description: `Only events about these agenda items, or about their recommendations, speakers, breakout, straw polls and presentation. At most ${MAX_FILTER_IDS}.`,
  })
  agendaItemIds?: string[] | null;
}

/** Gives `RoundTableEventKind` a value for each type and interface of events. Call it before the schema is built. */
export function declareEventKinds(events: ReadonlyMap<string, EventDeclaration>): void {
  const { objectTypes, interfaceTypes } = getMetadataStorage();
  const declare = (
    prefix: string,
    { name, target }: Pick<(typeof objectTypes)[number], "name" | "target">,
    description: string,
  ): void => {
    if (!(target.prototype instanceof RoundTableEvent)) return;
    const classes = [...events.values()].filter(
      ({ Class }) => Class === target || (prefix !== "" && Class.prototype instanceof target),
    );
    if (classes.length === 0) return;
    const value =
      prefix +
      name
        .replace(/Event$/, "")
        .replaceAll(/\B(?=[A-Z])/g, "_")
        .toUpperCase();
    RoundTableEventKind[value] = value;
    valuesConfig[value] = { description };
    storedKinds.set(
      value,
      classes.map(({ kind }) => kind),
    );
  };
  for (const type of objectTypes) declare("", type, `Selects \`${type.name}\`.`);
  for (const type of interfaceTypes) declare("ANY_", type, `Selects all types that implement \`${type.name}\`.`);
}

/** Returns the names under which the events of these values of `RoundTableEventKind` are stored. */
export function storedKindsOf(values: readonly string[]): Set<string> {
  return new Set([...new Set(values)].flatMap((value) => storedKinds.get(value)!));
}
