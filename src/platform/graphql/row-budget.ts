import { setTimeout as sleep } from "node:timers/promises";
import {
  defaultFieldResolver,
  getNamedType,
  getNullableType,
  type GraphQLError,
  type GraphQLField,
  type GraphQLResolveInfo,
  type GraphQLSchema,
  isCompositeType,
  isListType,
  isObjectType,
  locatedError,
  responsePathAsArray,
} from "graphql";
import { Extensions } from "type-graphql";
import { Semaphore } from "../kernel/semaphore.js";
import { RequestError } from "./errors.js";
import { LIMITS } from "./limits.js";

/**
 * How many lists an operation loads at the same time. The longest lists have one row for each delegation, about 200. So
 * an operation reads at most 20,000 rows too many before it is stopped.
 */
const PARALLEL_LISTS = 100;
/** How long a list waits for its turn, in milliseconds. */
const QUEUE_TIMEOUT_MS = 30_000;
/** An operation that gives way resolves its first rows at once, and the others in slices with a pause before each. */
const SLICES = { firstRows: 400, rows: 40, pauseMs: 4 };

/**
 * Marks a type whose objects are small parts of their parent, such as the pieces of an amendment. Several count as one row,
 * because valid data can have hundreds for each parent. Lists in them count as usual.
 */
export const smallRows = Extensions({ hasSmallRows: true }) as ClassDecorator;

/**
 * Like `smallRows`, for a type whose lists are computed with it and mostly empty. Such a list loads nothing, so it counts
 * as one small part. Its items count as usual.
 */
export const smallRowsWithLists = Extensions({ hasSmallRows: true, hasComputedLists: true }) as ClassDecorator;

/** The same for one list, which is mostly empty or computed from its parent. */
export const lightList = Extensions({ hasComputedLists: true }) as MethodDecorator;

/** Counts the rows that one operation or event really loads, and stops it when there are too many. */
export class RowBudget {
  /** The rows that were loaded so far. */
  total = 0;
  private error: GraphQLError | null = null;
  private readonly lists = new Semaphore(PARALLEL_LISTS, QUEUE_TIMEOUT_MS);
  /** The total at which the current slice is full. */
  private sliceEnd = Infinity;
  private slice: Promise<unknown> | null = null;

  /** Lets other work run between the lists of a large result. In one piece, it would hold up every vote of the node. */
  giveWay(): void {
    this.sliceEnd = SLICES.firstRows;
  }

  /** Adds rows to the count. Throws `LIMIT_EXCEEDED` if it is above the limit. */
  charge(rows: number, info: GraphQLResolveInfo): void {
    this.total += rows;
    if (this.total <= LIMITS.rows) return;
    // Thousands of lists can fail together. They share one error, because creating an error takes 0.1 ms.
    throw (this.error ??= tooManyRows(info));
  }

  /** Loads a list or a page and counts its rows. Loads nothing if the operation is already above the limit. */
  load<T>(work: () => T | Promise<T>, info: GraphQLResolveInfo, objectsPerRow: number): Promise<T> {
    this.charge(1, info);
    return this.lists.run(async () => {
      this.charge(0, info);
      const loaded = await work();
      this.charge(Math.floor(rowsIn(loaded) / objectsPerRow), info);
      if (this.total > this.sliceEnd) this.beginSlice();
      if (this.slice) await this.slice;
      return loaded;
    });
  }

  private beginSlice(): void {
    this.sliceEnd = this.total + SLICES.rows;
    this.slice = Promise.resolve(this.slice).then(() => sleep(SLICES.pauseMs));
  }
}

/** Returns an error with its place in the document. graphql-js passes such errors on without copying them. */
function tooManyRows({ fieldNodes, path }: GraphQLResolveInfo): GraphQLError {
  const message = `This operation loads more than ${LIMITS.rows} rows. Request smaller pages or fewer fields with lists.`;
  const error = new RequestError("LIMIT_EXCEEDED", message, { limit: LIMITS.rows });
  return locatedError(error, fieldNodes, responsePathAsArray(path));
}

/** Counts the rows of every list and page in the schema. Their rows are resolved only if they are within the limit. */
export function enforceRowBudget(schema: GraphQLSchema): void {
  for (const type of Object.values(schema.getTypeMap())) {
    // The rows of a page are counted with the page.
    if (!isObjectType(type) || type.name.startsWith("__") || type.name.endsWith("Connection")) continue;
    for (const field of Object.values(type.getFields()).filter(loadsRows))
      if ([type, field].some(({ extensions }) => extensions["hasComputedLists"] === true)) countComputedRows(field);
      else countRows(field);
  }
}

type CountedField = GraphQLField<unknown, { readonly rows: RowBudget }>;

function countRows(field: CountedField): void {
  const resolve = field.resolve ?? defaultFieldResolver;
  const objectsPerRow = objectsPerRowOf(field);
  field.resolve = (source, args, context, info) =>
    context.rows.load(() => resolve(source, args, context, info), info, objectsPerRow);
}

function countComputedRows(field: CountedField): void {
  const objectsPerRow = objectsPerRowOf(field);
  const resolve = field.resolve ?? defaultFieldResolver;
  field.resolve = async (source, args, context, info) => {
    const list: unknown = await resolve(source, args, context, info);
    context.rows.charge(1 / LIMITS.smallRows + rowsIn(list) / objectsPerRow, info);
    return list;
  };
}

function objectsPerRowOf({ type }: CountedField): number {
  return getNamedType(type).extensions["hasSmallRows"] === true ? LIMITS.smallRows : 1;
}

/** Returns whether a field is a list of objects or a page. */
function loadsRows({ type, args }: GraphQLField<unknown, unknown>): boolean {
  const isList = isListType(getNullableType(type)) && isCompositeType(getNamedType(type));
  return isList || args.some(({ name }) => name === "first");
}

/** An empty list counts as one row, because it has to be loaded as well. */
function rowsIn(loaded: unknown): number {
  const rows = (loaded as { readonly edges?: unknown } | null)?.edges ?? loaded;
  return Array.isArray(rows) ? rows.length : 0;
}
