import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../src/platform/package-root.js";

/**
 * Returns a message for each unreleased migration whose number cannot be the time at which it was written.
 * A name is that of the class, which ends with the number.
 */
export function inventedNumbers(names: readonly string[], now: number): string[] {
  const checksums = releasedChecksums();
  const lastReleased = Math.max(...checksums.match(/(?<=migrations\/)\d+/g)!.map(Number));
  return names.flatMap((name) => {
    const [title, number] = [name.slice(0, -13), Number(name.slice(-13))];
    const file = `migrations/${number}-${title}.ts`;
    if (checksums.includes(file) || (number > lastReleased && number <= now)) return [];
    const problem = number > now ? "in the future" : "before the last released migration";
    return `${file}: its number is a time ${problem}. Use the current time, ${now}, in the names of the file and the class.`;
  });
}

function releasedChecksums(): string {
  const folder = join(packageRoot(), "test/releases");
  const files = readdirSync(folder).map((version) => join(folder, version, "migrations.sha256"));
  return files.flatMap((file) => (existsSync(file) ? readFileSync(file, "utf8") : [])).join("");
}
