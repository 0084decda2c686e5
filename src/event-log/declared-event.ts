import type { Json } from "../platform/kernel/json.js";
import type { LiveEvent } from "./live-event.js";

/** What an event stores. Stored events and audit trails depend on the keys, so never rename one. */
export type Payload = { readonly [key: string]: Json | undefined };
export type NoPayload = Record<never, never>;

/** Each kind of event is a class that extends this one with the type of its payload, and that has `@eventKind()`. */
export abstract class DeclaredEvent<Own extends Payload = NoPayload> {
  /** Only for the compiler: a function that publishes one payload does not accept a class that needs a larger one. */
  declare protected readonly invariant: (payload: Own) => Own;

  constructor(readonly event: LiveEvent) {}

  get payload(): Own {
    return this.event.payload as Own;
  }
}

export type EventClass<Own extends Payload> = new (event: LiveEvent) => DeclaredEvent<Own>;

/** How the audit trail treats a kind of event. */
export interface AuditTerms<Key extends string> {
  /** The keys of the payload with free text. The audit trail stores only its salted hash. */
  readonly freeText?: readonly Key[];
  /** The head of the audit trail is signed right after the event. */
  readonly isSigned?: boolean;
  /** The audit trail omits the event, because it is not a mutation. */
  readonly isOmitted?: boolean;
}

export interface EventDeclaration extends AuditTerms<string> {
  readonly kind: string;
  readonly Class: new (event: LiveEvent) => object;
}

/** The keys that can hold any text. Ids, times and hashes are known by the end of their name. */
type TextKey<Own> = {
  [Key in keyof Own]-?: Key extends `${string}${"Id" | "Ids" | "At" | "Hash"}`
    ? never
    : [HoldsText<Own[Key]>] extends [never]
      ? never
      : Key;
}[keyof Own];

type HoldsText<Value> = string extends Value
  ? true
  : Value extends readonly (infer Item)[]
    ? HoldsText<Item>
    : Value extends object
      ? TextKey<Value>
      : never;

/** A class whose text keys are exactly `Key`. Otherwise the compiler's error says what is wrong. */
export type WithFreeText<Own extends Payload, Key> = EventClass<Own> &
  ([TextKey<Own>, Key] extends [Key, TextKey<Own>] ? unknown : { readonly freeTextMustList: TextKey<Own> }) &
  ([Own[TextKey<Own>]] extends [string | null | undefined] ? unknown : { readonly textMustNotBeNested: TextKey<Own> });

const declarations = new WeakMap<object, EventDeclaration>();

/** Declares a class as a kind of event. `kind` is its stored name. */
export function eventKind<Key extends string = never>(kind: string, terms: AuditTerms<Key> = {}) {
  return <Own extends Payload>(Class: WithFreeText<Own, Key>): void => {
    declarations.set(Class, { ...terms, kind, Class });
  };
}

export function kindOf<Own extends Payload>(Class: EventClass<Own>): string {
  return declarationOf(Class).kind;
}

export function declarationOf<Own extends Payload>(Class: EventClass<Own>): EventDeclaration {
  const declaration = declarations.get(Class);
  if (!declaration) throw new Error(`${Class.name} is published, but not declared as a kind of event.`);
  return declaration;
}

/** Returns the kinds of events that files export. Throws if two have the same stored name. */
export function declarationsIn(files: readonly object[]): ReadonlyMap<string, EventDeclaration> {
  const byKind = new Map<string, EventDeclaration>();
  for (const exported of files.flatMap((file) => Object.values(file) as object[])) {
    const declaration = declarations.get(exported);
    if (!declaration) continue;
    if (byKind.has(declaration.kind)) throw new Error(`Two classes declare the event ${declaration.kind}.`);
    byKind.set(declaration.kind, declaration);
  }
  return byKind;
}
