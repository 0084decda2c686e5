import { ArgsType, type ClassType, Field, Int, ObjectType } from "type-graphql";
import type { Reader } from "../database/database.js";
import { isUuid } from "../kernel/ids.js";
import type { Context } from "./context.js";
import { rejectArgument } from "./input.js";
import { LIMITS } from "./limits.js";
import { guard, inherited } from "./policy.js";
import { shareable } from "./sharing.js";

@ObjectType({ description: "The position of a page in its list (Relay)." })
@guard(inherited)
@shareable
export class PageInfo {
  @Field(() => Boolean, { description: "True if there are more rows after `endCursor`." })
  hasNextPage!: boolean;

  @Field(() => Boolean, { description: "True if there are more rows before `startCursor`." })
  hasPreviousPage!: boolean;

  @Field(() => String, {
    nullable: true,
    description:
      "The position of the first row. Send it as `before` to get the previous page; null if the page is empty.",
  })
  startCursor!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The position of the last row. Send it as `after` to get the next page; null if the page is empty.",
  })
  endCursor!: string | null;
}

const PAGE_SIZE = 20;

/** For the description of orders by a date that can change. */
export const DATE_CAN_CHANGE = "A row whose date changes while you load pages can be missing or occur twice.";

@ArgsType()
export class PageArgs {
  @Field(() => Int, {
    nullable: true,
    description: `The number of rows from the start of the list, 1 to ${LIMITS.pageSize}. Without \`first\` and \`last\`, the page has ${PAGE_SIZE} rows.`,
  })
  first?: number | null;

  @Field(() => String, {
    nullable: true,
    description: "Returns only rows after this cursor. Send the `endCursor` of a page to get the next one.",
  })
  after?: string | null;

  @Field(() => Int, {
    nullable: true,
    description: `The number of rows from the end of the list, 1 to ${LIMITS.pageSize}, in the same order. Cannot be combined with \`first\`.`,
  })
  last?: number | null;

  @Field(() => String, {
    nullable: true,
    description: "Returns only rows before this cursor. Send the `startCursor` of a page to get the previous one.",
  })
  before?: string | null;
}

export interface Page<Node> {
  readonly edges: readonly { readonly cursor: string; readonly node: Node }[];
  readonly pageInfo: PageInfo;
  /** Counts the rows of the whole list. Called only if the client selects `totalCount`. */
  readonly count: () => Promise<number>;
}

/** Creates the connection type and the edge type of a node type (Relay). Cursors are opaque and stable. */
export function connectionOf<Node extends object>(nodeClass: ClassType<Node>, name: string): ClassType<Page<Node>> {
  @ObjectType(`${name}Edge`, { description: `One ${name} in a page.` })
  @guard(inherited)
  @shareable
  class Edge {
    @Field(() => String, { description: "The opaque position of this row." })
    cursor!: string;
    @Field(() => nodeClass, { description: `The ${name}.` })
    node!: Node;
  }
  @ObjectType(`${name}Connection`, { description: `A page of ${name} objects (Relay connection).` })
  @guard(inherited)
  @shareable
  class Connection implements Page<Node> {
    @Field(() => [Edge], { description: "The rows of this page with their cursors, in a stable order." })
    edges!: Edge[];
    @Field(() => PageInfo, { description: "Whether there are more rows, and how to load them." })
    pageInfo!: PageInfo;
    count!: () => Promise<number>;

    @Field(() => [nodeClass], { description: "The rows of this page, for clients that do not need their cursors." })
    nodes(): Node[] {
      return this.edges.map(({ node }) => node);
    }

    @Field(() => Int, { description: "The number of rows on all pages together, as far as the viewer may see them." })
    totalCount(): Promise<number> {
      return this.count();
    }
  }
  return Connection;
}

/** The part of a list that a page needs. */
export interface PageRequest {
  /** The name of the list and its order. Each cursor contains them, because it means nothing in another list or order. */
  readonly list: string;
  /** How many rows to load: one more than the page has, which shows whether there are others. */
  readonly limit: number;
  /** The keys between which the rows are; null if the list is not limited on this side. */
  readonly after: string | null;
  readonly before: string | null;
  /** True if the rows must be loaded from the end of the list, in descending order. */
  readonly fromEnd: boolean;
}

/**
 * Checks the arguments of a page. `list` is the name of the list and its order. `isKey` returns whether a text can be the key
 * of a row; keys are ids by default.
 */
export function pageRequest(args: PageArgs, list: string, isKey: (key: string) => boolean = isUuid): PageRequest {
  if (args.first != null && args.last != null)
    rejectArgument(
      "last",
      "this cannot be combined with first. Send first for the start of the list, or last for its end.",
    );
  const fromEnd = args.last != null;
  const size = args.last ?? args.first ?? PAGE_SIZE;
  if (size < 1 || size > LIMITS.pageSize)
    rejectArgument(fromEnd ? "last" : "first", `this must be from 1 to ${LIMITS.pageSize}.`);
  return {
    list,
    limit: size + 1,
    after: args.after == null ? null : decodeCursor("after", args.after, list, isKey),
    before: args.before == null ? null : decodeCursor("before", args.before, list, isKey),
    fromEnd,
  };
}

/** Builds a page from the rows that were loaded for a request. `keyOf` returns the key of a row in its cursor. */
export function pageOf<Node>(
  rows: readonly Node[],
  { list, limit, after, before, fromEnd }: PageRequest,
  keyOf: (row: Node) => string,
  count: () => Promise<number>,
): Page<Node> {
  const hasMore = rows.length === limit;
  const visible = rows.slice(0, limit - 1);
  if (fromEnd) visible.reverse();
  const edges = visible.map((node) => ({ cursor: encodeCursor(list, keyOf(node)), node }));
  const pageInfo = {
    // The row of a cursor is itself outside of the page.
    hasNextPage: before !== null || (hasMore && !fromEnd),
    hasPreviousPage: after !== null || (hasMore && fromEnd),
    startCursor: edges[0]?.cursor ?? null,
    endCursor: edges.at(-1)?.cursor ?? null,
  };
  return { edges, pageInfo, count };
}

/** A list in the database, of which clients load pages. */
export interface StoredList<Row extends { readonly id: string }> {
  /** The name of the list, and its order if clients can choose it. */
  readonly name: string;
  /** SQL after FROM, with conditions. The alias of the table whose rows the list contains is `item`. */
  readonly from: string;
  readonly parameters: readonly unknown[];
  /** SQL expression of a number by which the rows are sorted, and then by id; only by id if omitted. */
  readonly orderBy?: string | undefined;
  readonly isDescending?: boolean | undefined;
  readonly byId: (reader: Reader, ids: readonly string[]) => Promise<(Row | null)[]>;
}

/** Loads a page of a list. Its cursors contain the number by which the row is sorted, and the id. */
export async function loadPage<Row extends { readonly id: string }>(
  context: Context,
  args: PageArgs,
  list: StoredList<Row>,
): Promise<Page<Row>> {
  const { name, from, parameters, orderBy = "0", isDescending = false, byId } = list;
  const request = pageRequest(args, name, isSortKey);
  const { limit, after, before, fromEnd } = request;
  const direction = fromEnd === isDescending ? "ASC" : "DESC";
  const [next, previous] = isDescending ? ["<", ">"] : [">", "<"];
  const first = parameters.length + 1;
  const between = (sign: string, at: number): string =>
    `($${at}::numeric IS NULL OR (place, id) ${sign} ($${at}::numeric, $${at + 1}::uuid))`;
  const rows: { place: string; id: string }[] = await context.reader.read((tx) =>
    tx.query(
      `SELECT id, place::text FROM (SELECT item.id, (${orderBy})::numeric AS place FROM ${from}) list
       WHERE ${between(next!, first)} AND ${between(previous!, first + 2)}
       ORDER BY list.place ${direction}, id ${direction} LIMIT ${limit}`,
      [...parameters, ...splitSortKey(after), ...splitSortKey(before)],
    ),
  );
  const places = new Map(rows.map(({ id, place }) => [id, place]));
  return pageOf(
    await Promise.all(rows.map(async ({ id }) => (await context.load(byId, id))!)),
    request,
    ({ id }) => `${places.get(id)} ${id}`,
    async () => {
      const [row]: { count: number }[] = await context.reader.read((tx) =>
        tx.query(`SELECT count(*)::int AS count FROM ${from}`, [...parameters]),
      );
      return row!.count;
    },
  );
}

function isSortKey(key: string): boolean {
  const [place, id, ...others] = splitSortKey(key);
  return /^\d{1,15}(\.\d{1,9})?$/.test(place ?? "") && isUuid(id ?? "") && others.length === 0;
}

function splitSortKey(key: string | null): readonly (string | null)[] {
  return key === null ? [null, null] : key.split(" ");
}

function encodeCursor(list: string, key: string): string {
  return Buffer.from(`${list}:${key}`).toString("base64url");
}

function decodeCursor(argument: string, cursor: string, list: string, isKey: (key: string) => boolean): string {
  const key = Buffer.from(cursor, "base64url")
    .toString()
    .slice(list.length + 1);
  if (cursor.length > 200 || encodeCursor(list, key) !== cursor || !isKey(key))
    rejectArgument(
      argument,
      "this is not a cursor of this list in this order. Send a cursor of one of its pages, unchanged.",
    );
  return key;
}
