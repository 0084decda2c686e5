import { Field, ID, InterfaceType } from "type-graphql";
import type { Reader } from "../database/database.js";
import type { Context } from "./context.js";

/** An object that `node` finds by its id (Relay). Ids are UUIDs and unique across all types. */
@InterfaceType({ description: "An object that the query `node` finds by its id (Relay)." })
export abstract class Node {
  @Field(() => ID, { description: "Identifier, unique across all types." })
  id!: string;
}

/** Returns null if there is no such object, or if the viewer may not read it. */
export type Find = (context: Context, id: string) => Promise<object | null>;

/** Creates a function that returns a row, or null if the viewer could not reach it through the other queries. */
export function reachable<Row extends object>(
  load: (reader: Reader, ids: readonly string[]) => Promise<(Row | null)[]>,
  mayReach: (context: Context, row: Row) => Promise<boolean>,
): Find {
  return async (context, id) => {
    const row = await context.load(load, id);
    return row && (await mayReach(context, row)) ? row : null;
  };
}
