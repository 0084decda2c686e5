import { packageVersion } from "../../platform/package-root.js";
import { type Finding, ok, warning } from "./finding.js";

/** The last day with security fixes of each tested version, from https://github.com/nodejs/Release. */
const END_OF_LIFE: Readonly<Record<number, string>> = { 26: "2029-04-30" };

/** No command starts on an older Node (`scripts/require-node.mjs`). */
export function checkNodeVersion(version: string, now: Date): Finding {
  const versions = `Rotunda ${packageVersion()} on Node ${version}.`;
  const end = END_OF_LIFE[parseInt(version, 10)];
  if (end === undefined)
    return warning("installation", `${versions} This Node is newer than those that Rotunda was tested with.`);
  if (now.toISOString().slice(0, 10) <= end) return ok("installation", versions);
  return warning(
    "installation",
    `${versions} Security fixes for this Node ended on ${end}. Use a current LTS version.`,
  );
}
