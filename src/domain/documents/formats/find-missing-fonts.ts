import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

/** Returns the texts that PDF files would show with codes such as [U+738B], because no font of this machine has all their letters. */
export async function findMissingFonts(texts: readonly string[]): Promise<string[]> {
  const program = fileURLToPath(new URL("./missing-fonts.process.js", import.meta.url));
  // Without variables, like the process that renders files. With HOME, it would also find the fonts of the user.
  const { stdout } = await promisify(execFile)(process.execPath, [program, ...texts], { env: {}, timeout: 60_000 });
  return JSON.parse(stdout) as string[];
}
