import { posix } from "node:path";
import { unzipSync } from "fflate";
import { MAX_UNPACKED_BYTES } from "../file-limits.js";
import { FileRefused } from "../file-refused.js";
import { type Element, parseXml } from "./xml.js";

export interface WordParts {
  readonly document: () => Element;
  /** Returns the parts of a type, which is the last word of their relationship: "styles", "header". */
  readonly ofType: (type: string) => Element[];
}

/** Unpacks the XML of a .docx file. Relationships say which part is what; only parts within the file are read. */
export function wordParts(bytes: Buffer): WordParts {
  const files = unpack(bytes);
  const ofFile = relationships(files, "");
  const main = ofFile.find(({ type }) => type === "officedocument")?.path ?? "word/document.xml";
  if (!files.has(main)) {
    const isWord = [...files.keys()].some((path) => path.startsWith("word/"));
    throw new FileRefused(isWord ? "TEXT_FILE_DAMAGED" : "TEXT_FILE_OTHER_FORMAT");
  }
  const all = [...ofFile, ...relationships(files, main)];
  return {
    document: () => parseXml(files.get(main)!),
    ofType: (wanted) => {
      const paths = new Set(all.flatMap(({ type, path }) => (type === wanted ? [path] : [])));
      return [...paths].flatMap((path) => (files.get(path)?.length ? [parseXml(files.get(path)!)] : []));
    },
  };
}

/** The library never unpacks more than the stated size of a part, also if that size is false. */
function unpack(bytes: Buffer): Map<string, Uint8Array> {
  let total = 0;
  const files = unzipSync(bytes, {
    filter: ({ name, size, originalSize }) => {
      if (!/\.(xml|rels)$/i.test(name)) return false;
      total += Math.max(size, originalSize);
      if (total > MAX_UNPACKED_BYTES)
        throw new FileRefused("TEXT_FILE_TOO_COMPLEX", "Unpacked and without its pictures, it has more than 32 MiB.");
      if (size > 1.1 * originalSize + 100) throw new FileRefused("TEXT_FILE_DAMAGED");
      return true;
    },
  });
  return new Map(Object.entries(files).map(([name, content]) => [name.replaceAll("\\", "/").toLowerCase(), content]));
}

function relationships(files: ReadonlyMap<string, Uint8Array>, part: string): { type: string; path: string }[] {
  const folder = posix.dirname(part);
  const list = files.get(posix.join(folder, "_rels", `${posix.basename(part)}.rels`));
  return (list ? parseXml(list).children : []).map(({ attributes: { Type = "", Target = "" } }) => ({
    type: posix.basename(Type).replaceAll("-", "").toLowerCase(),
    path: posix.resolve("/", folder, Target).slice(1).toLowerCase(),
  }));
}
