import { createHash } from "node:crypto";
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

/**
 * Replaces a directory with these files and their compressed copies. It writes into a temporary directory and renames it at the
 * end, so that an interrupted build does not damage the previous one.
 *
 * @param {{ file: string, content: Buffer }[]} files
 */
export async function writeDirectory(out, files) {
  const staging = `${out}.${process.pid}.tmp`;
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(staging, { recursive: true });
  await Promise.all(files.map((file) => write(staging, file)));
  // A running server reads this directory. Renaming takes less time than deleting.
  if (existsSync(out)) renameSync(out, `${staging}.old`);
  renameSync(staging, out);
  rmSync(`${staging}.old`, { recursive: true, force: true });
}

/** Returns a file whose name contains a hash of its content, so that browsers can cache it without limit. */
export function hashed(name, text) {
  const hash = createHash("sha256").update(text).digest("hex").slice(0, 16);
  return { file: name.replace(/\.\w+$/, `.${hash}$&`), content: Buffer.from(text) };
}

/** Brotli quality 6 takes a fraction of a second; quality 11 would take half a minute. */
async function write(directory, { file, content }) {
  const quality = {
    params: { [constants.BROTLI_PARAM_QUALITY]: 6, [constants.BROTLI_PARAM_SIZE_HINT]: content.length },
  };
  const [gz, br] = await Promise.all([
    promisify(gzip)(content, { level: 9 }),
    promisify(brotliCompress)(content, quality),
  ]);
  writeFileSync(join(directory, file), content);
  writeFileSync(join(directory, `${file}.gz`), gz);
  writeFileSync(join(directory, `${file}.br`), br);
}
