import { createHash } from "node:crypto";
import { constants, gzipSync } from "node:zlib";
import { execute, type ExecutionArgs, type GraphQLError } from "graphql";
import { isTemporary } from "../../platform/database/errors.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { NotShareable } from "../../platform/graphql/sharing.js";
import { diff } from "../../platform/kernel/json-patch.js";
import type { Json } from "../../platform/kernel/json.js";
import { LIVE_QUERY_LIMITS } from "./limits.js";
import { notShareable, type Part, type Selection } from "./selection.js";

/** A document with its variables. */
export interface LiveQuery extends Pick<ExecutionArgs, "schema" | "variableValues"> {
  readonly key: string;
  readonly selection: Selection;
}

/** A smaller result fits into a few packets anyway. */
const MIN_COMPRESSED_BYTES = 4_096;
/** A larger one gets the fastest compression, because votes wait meanwhile. */
const LARGE_BYTES = 256 * 1024;

type Fields = Readonly<Record<string, Json>>;

/** A personal result without its live object: its keys in their order, each with its value as JSON. */
export type Frame = readonly (readonly [key: string, json: string])[];

/** The live object as JSON, under each key that selects it. */
interface Pieces {
  readonly byKey: ReadonlyMap<string, Buffer>;
  readonly digest: string;
}

/** The newest result of a live query for all viewers with the same attributes. Each message is encoded once. */
export class SharedResult {
  /** Grows by one with each change; 0 before the first execution. */
  revision = 0;
  /** The message that leads here from the previous revision. */
  patch: readonly Buffer[] = [];
  /** The size of the whole result as JSON. */
  bytes = 0;
  private encoded: readonly Buffer[] | null = null;
  private encodedWithGzip: readonly Buffer[] | null = null;
  private fields: Fields = {};
  private pieces: Pieces | null = null;
  /** The messages of personal results, by the key of their frame. */
  private readonly framed = new Map<string, readonly Buffer[]>();

  constructor(
    readonly query: LiveQuery,
    private readonly bytesOfNode: () => number,
  ) {}

  get whole(): readonly Buffer[] {
    const { revision, data } = this;
    // `followState` needs a cursor in each result. Nothing can resume from it.
    return (this.encoded ??= encode({ data, extensions: { live: { cursor: String(revision), revision } } }));
  }

  /** Like `whole`. Compressing the connection instead would take a run of zlib and its memory for each client. */
  get compressed(): readonly Buffer[] {
    if (this.bytes < MIN_COMPRESSED_BYTES) return this.whole;
    const { revision, data } = this;
    const level = this.bytes > LARGE_BYTES ? constants.Z_BEST_SPEED : constants.Z_DEFAULT_COMPRESSION;
    return (this.encodedWithGzip ??= encode({
      extensions: { live: { revision, gzip: gzipSync(JSON.stringify(data), { level }).toString("base64") } },
    }));
  }

  /** Equal for equal results; empty if the live object is not selected. */
  get digest(): string {
    return (this.pieces ??= piecesOf(this.fields)).digest;
  }

  /** Returns the message of a personal result. Equal frames share it until `forgetFramed` is called. */
  within(frame: Frame, frameKey: string): readonly Buffer[] {
    const { byKey } = (this.pieces ??= piecesOf(this.fields));
    const message =
      this.framed.get(frameKey) ??
      wholeMessage(
        this.query.selection.rootKey,
        frame.map(([key, json]) => [key, byKey.get(key) ?? json]),
        this.revision,
      );
    this.framed.set(frameKey, message);
    return message;
  }

  forgetFramed(): void {
    this.framed.clear();
  }

  private get data(): Fields {
    return { [this.query.selection.rootKey]: this.fields };
  }

  /** Executes the parts again and keeps the others. Throws if a field fails, so no result is ever incomplete. */
  async update(parts: readonly Part[], contextValue: Context): Promise<void> {
    const { schema, variableValues, selection } = this.query;
    const document = selection.documentFor(parts);
    const { data, errors } = await execute({ schema, document, variableValues, contextValue });
    if (errors) throw causeOf(errors);
    const json = JSON.stringify(data![selection.rootKey]);
    const fields = merge(this.fields, JSON.parse(json) as Fields, selection.isNested);
    const patch = this.revision > 0 ? diff(this.fields, fields, `/${selection.rootKey}`) : null;
    if (patch?.length === 0) return;
    this.resize(Buffer.byteLength(JSON.stringify(fields)));
    this.revision += 1;
    this.fields = fields;
    this.encoded = this.encodedWithGzip = this.pieces = null;
    if (patch) this.patch = encode({ extensions: { live: { revision: this.revision, patch } } });
  }

  private resize(bytes: number): void {
    const { resultBytes, smallResultBytes, nodeBytes, reserveBytes } = LIVE_QUERY_LIMITS;
    if (bytes > resultBytes) throw tooLarge("The result is", resultBytes);
    const limit = nodeBytes + (bytes <= smallResultBytes ? reserveBytes : 0);
    if (bytes > this.bytes && this.bytesOfNode() - this.bytes + bytes > limit)
      throw tooLarge("The live results of this server would together be", limit);
    this.bytes = bytes;
  }
}

/** Like `SharedResult.whole`, from fields that are JSON already. */
export function wholeMessage(
  rootKey: string,
  fields: readonly (readonly [key: string, json: string | Buffer])[],
  revision: number,
): readonly Buffer[] {
  const chunks = [
    `{"data":{${JSON.stringify(rootKey)}:{`,
    ...fields.flatMap(([key, json], index) => [`${index > 0 ? "," : ""}${JSON.stringify(key)}:`, json]),
    `}},"extensions":${JSON.stringify({ live: { cursor: String(revision), revision } })}}}`,
  ];
  return [Buffer.concat(chunks.map((chunk) => (typeof chunk === "string" ? Buffer.from(chunk) : chunk)))];
}

function piecesOf(fields: Fields): Pieces {
  const byKey = new Map(Object.entries(fields).map(([key, value]) => [key, Buffer.from(JSON.stringify(value))]));
  const hash = createHash("sha256");
  for (const piece of byKey.values()) hash.update(piece);
  return { byKey, digest: byKey.size > 0 ? hash.digest("base64") : "" };
}

/** `isNested`: the parts are not the fields themselves, but the fields of each. */
function merge(earlier: Fields, executed: Fields, isNested: boolean): Fields {
  if (!isNested) return { ...earlier, ...executed };
  return Object.fromEntries(
    Object.entries(executed).map(([key, parts]) => [key, { ...(earlier[key] as Fields), ...(parts as Fields) }]),
  );
}

export function causeOf(errors: readonly GraphQLError[]): Error {
  // A statement that is wrong aborts the snapshot, and the later ones then fail with temporary errors.
  const lasting = errors.find(({ originalError }) => !isTemporary(originalError));
  if (!lasting) return errors[0]!.originalError!;
  const cause = lasting.originalError ?? lasting;
  return cause instanceof NotShareable ? notShareable([lasting.path!.join(".")]) : cause;
}

function tooLarge(what: string, limit: number): RequestError {
  return new RequestError("LIMIT_EXCEEDED", `${what} larger than ${limit} bytes. Select fewer fields.`, { limit });
}

/** A `Sink` expects the brace that closes the message. */
function encode(payload: object): readonly Buffer[] {
  return [Buffer.from(`${JSON.stringify(payload)}}`)];
}
