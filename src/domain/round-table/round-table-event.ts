import { type ClassType, Ctx, Field, Int, InterfaceType, ObjectType } from "type-graphql";
import { encodeCursor } from "../../event-log/cursor.js";
import {
  type AuditTerms,
  DeclaredEvent,
  eventKind,
  type NoPayload,
  type Payload,
  type WithFreeText,
} from "../../event-log/declared-event.js";
import type { Reader } from "../../platform/database/database.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { participationsOf } from "../conference/conference.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import type { ActorPolicy } from "./actor.policy.js";
import { RoundTable } from "./round-table.entity.js";
import { roundTableById } from "./round-table.loaders.js";

type RowsById<Row> = (reader: Reader, ids: readonly string[]) => Promise<(Row | null)[]>;

/**
 * The fields that all events have. With them a client can also process kinds of events that are newer than the client.
 *
 * Fields that several types of events share are in abstract classes between this class and those types. Such a class has
 * `@eventInterface()` if clients should see it, or else `@ObjectType()` without `implements`.
 */
@InterfaceType({
  description:
    "Something that happened in a round table. The event's own fields show the values at the time of the event. Objects that it links to, for example `ballot`, are in their current state.",
})
export abstract class RoundTableEvent<Own extends Payload = NoPayload> extends DeclaredEvent<Own> {
  @Field(() => Int, {
    description: "Number of the event in its round table: 1, 2, 3 … without gaps, and the same for all viewers.",
  })
  get seq(): number {
    return this.event.seq;
  }

  @Field(() => Date, { description: "When the event was recorded." })
  get at(): Date {
    return this.event.at;
  }

  @Field(() => String, {
    description: "The position of this event. Subscribe with it as `after` to continue with the next event.",
  })
  get cursor(): string {
    return encodeCursor(this.event);
  }

  @Field(() => RoundTable, { description: "The round table in its current state." })
  roundTable(@Ctx() context: Context): Promise<RoundTable> {
    return this.load(context, roundTableById, this.event.topicId);
  }

  @Field(() => Participation, {
    nullable: true,
    description:
      "The person who caused the event; null if the server did it, for example at the scheduled close of a ballot, and if the viewer may not know the person, for example in a secret ballot.",
  })
  async actor(@Ctx() context: Context): Promise<Participation | null> {
    const { by } = this.event;
    if (!by || !(await actorPolicies.get(this.constructor)!(context, this))) return null;
    // An account takes part in one conference, and an administrator in none.
    const [participation] = await context.load(participationsOf, by);
    return participation ?? null;
  }

  /** Returns the current state of an object whose id is in the payload. */
  protected async load<Row>(context: Context, rowsById: RowsById<Row>, id: string): Promise<Row> {
    return (await context.load(rowsById, id))!;
  }

  /** The same for an id that can be null. */
  protected async loadIfSet<Row>(context: Context, rowsById: RowsById<Row>, id: string | null): Promise<Row | null> {
    return id === null ? null : context.load(rowsById, id);
  }
}

const actorPolicies = new WeakMap<object, ActorPolicy>();
const interfaces = new WeakSet<object>([RoundTableEvent]);

/**
 * Declares a class as a kind of event and as its GraphQL type. `kind`: its stored name. `actorPolicy`: who may know the
 * person who caused it.
 */
export function roundTableEvent<Needed, Key extends string = never>(
  kind: string,
  actorPolicy: ActorPolicy<Needed>,
  description: string,
  terms: AuditTerms<Key> = {},
) {
  return <Own extends Payload & Needed>(Class: WithFreeText<Own, Key>): void => {
    eventKind(kind, terms)<Own>(Class);
    ObjectType({ implements: interfacesAbove(Class), description })(Class);
    guard(inherited)(Class);
    shareable(Class);
    actorPolicies.set(Class, actorPolicy as ActorPolicy);
  };
}

/** Declares an abstract class as a GraphQL interface, which all events that extend the class implement. */
export function eventInterface(description: string): ClassDecorator {
  return (Class) => {
    InterfaceType({ implements: interfacesAbove(Class), description })(Class);
    interfaces.add(Class);
  };
}

/** Returns the interfaces among the classes that a class extends, the most general first. */
function interfacesAbove(Class: object): ClassType[] {
  const parent = Object.getPrototypeOf(Class) as ClassType | null;
  if (!parent) return [];
  return interfaces.has(parent) ? [...interfacesAbove(parent), parent] : interfacesAbove(parent);
}
