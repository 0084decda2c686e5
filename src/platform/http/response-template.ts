import { constants, crc32, deflateRaw, deflateRawSync } from "node:zlib";
import { promisify } from "node:util";
import { GAP_PREFIX } from "../graphql/read-plan.js";

type Path = readonly string[];

/** The JSON text of a gap, for example `"\u0000myVote":"Ballot"`. No string value can contain it. */
const GAP = new RegExp(`"${JSON.stringify(GAP_PREFIX).slice(1, -1).replace("\\", "\\\\")}(\\w+)":"\\w+"`);

const GZIP_HEADER = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3]);
const LAST_BLOCK = Buffer.from([3, 0]);
/** Ends a piece at a byte boundary and forgets the text before it, so that pieces can be put together in any order. */
const PIECE = { finishFlush: constants.Z_FULL_FLUSH, level: constants.Z_BEST_COMPRESSION };

/** A smaller personal part is sent as it is. Starting zlib for it would cost more than the rest of the response. */
const MIN_COMPRESSED_BYTES = 1_024;

/** With more gaps, compressing each part takes longer than sending the text. */
const MAX_COMPRESSED_GAPS = 50;

/**
 * The response to a query with gaps for the personal parts of each viewer. The text between the gaps is encoded and
 * compressed only once. A personal part is never compressed together with other text, so the length of a response
 * reveals nothing about their relation.
 */
export class ResponseTemplate {
  /** One more than there are gaps. */
  private readonly texts: readonly Buffer[];
  private readonly gaps: Path[] = [];
  private compressed: Promise<Buffer[]> | null = null;

  constructor(data: unknown) {
    // Splitting by an expression with a group returns the texts and, between them, the names.
    const parts = `{"data":${JSON.stringify(data)}}\n`.split(GAP);
    this.texts = parts.filter((_part, index) => index % 2 === 0).map((text) => Buffer.from(text));
    if (this.texts.length > 1) findGaps(data, [], this.gaps);
  }

  get isCompressible(): boolean {
    return this.gaps.length <= MAX_COMPRESSED_GAPS;
  }

  /** Returns the complete response as UTF-8. `personal` is the result of the personal part of the query. */
  fill(personal: unknown): Buffer {
    return Buffer.concat(this.texts.flatMap((text, index) => [text, this.personalText(personal, index)]));
  }

  /** Returns the complete response in the format gzip. */
  async fillCompressed(personal: unknown): Promise<Buffer> {
    this.compressed ??= Promise.all(this.texts.map(compressShared));
    const pieces: Buffer[] = [GZIP_HEADER];
    let checksum = 0;
    let length = 0;
    for (const [index, compressedText] of (await this.compressed).entries()) {
      const text = this.texts[index]!;
      const own = this.personalText(personal, index);
      checksum = crc32(own, crc32(text, checksum));
      length += text.length + own.length;
      pieces.push(compressedText);
      if (own.length > 0)
        pieces.push(own.length < MIN_COMPRESSED_BYTES ? storedBlock(own) : deflateRawSync(own, PIECE));
    }
    const trailer = Buffer.alloc(8);
    trailer.writeUInt32LE(checksum, 0);
    trailer.writeUInt32LE(length, 4);
    return Buffer.concat([...pieces, LAST_BLOCK, trailer]);
  }

  /** Returns the text for a gap; empty after the last text. */
  private personalText(personal: unknown, index: number): Buffer {
    const path = this.gaps[index];
    if (!path) return Buffer.alloc(0);
    const value = path.reduce((parent, key) => (parent as Record<string, unknown>)[key], personal);
    if (value === undefined) throw new Error(`The personal part has no ${path.join(".")}`);
    return Buffer.from(`${JSON.stringify(path.at(-1))}:${JSON.stringify(value)}`);
  }
}

/** Many texts between gaps are only a few brackets, and most others take less time than a trip to the thread pool. */
async function compressShared(text: Buffer): Promise<Buffer> {
  if (text.length < 64) return storedBlock(text);
  return text.length < 16_384 ? deflateRawSync(text, PIECE) : promisify(deflateRaw)(text, PIECE);
}

/** Returns a block that is not compressed (RFC 1951, 3.2.4): its length, the complement of the length, and the bytes. */
function storedBlock(bytes: Buffer): Buffer {
  const header = Buffer.alloc(5);
  header.writeUInt16LE(bytes.length, 1);
  header.writeUInt16LE(bytes.length ^ 0xffff, 3);
  return Buffer.concat([header, bytes]);
}

/** Adds the paths of all gaps in the order of the JSON text. */
function findGaps(value: unknown, path: string[], gaps: Path[]): void {
  if (typeof value !== "object" || value === null) return;
  for (const key of Object.keys(value)) {
    const child = (value as Record<string, unknown>)[key];
    if (key.startsWith(GAP_PREFIX)) gaps.push([...path, key.slice(GAP_PREFIX.length)]);
    else if (typeof child === "object") {
      path.push(key);
      findGaps(child, path, gaps);
      path.pop();
    }
  }
}
