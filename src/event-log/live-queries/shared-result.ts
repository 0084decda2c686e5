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
    const fields = { ...this.fields, ...(JSON.parse(json) as Fields) };
    const patch = this.revision > 0 ? diff(this.fields, fields, `/${selection.rootKey}`) : null;
    if (patch?.length === 0) return;
    this.resize(Buffer.byteLength(JSON.stringify(fields)));
    this.revision += 1;
    this.fields = fields;
    this.encoded = this.encodedWithGzip = null;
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

function causeOf(errors: readonly GraphQLError[]): Error {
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
