import { packageVersion } from "../../platform/package-root.js";
import { error, type Finding, ok, warning } from "./finding.js";

const RECOMMENDED = 24;
/** The last day with security fixes, from https://github.com/nodejs/Release. */
const END_OF_LIFE: Readonly<Record<number, string>> = {
  20: "2026-04-30",
  21: "2024-06-01",
  22: "2027-04-30",
  23: "2025-06-01",
  24: "2028-04-30",
  25: "2026-06-01",
  26: "2029-04-30",
};

export function checkNodeVersion(version: string, now: Date): Finding {
  const versions = `Rotunda ${packageVersion()} on Node ${version}.`;
  const today = now.toISOString().slice(0, 10);
  const remedy = today > END_OF_LIFE[RECOMMENDED]! ? "Use a current LTS version." : `Use Node ${RECOMMENDED}.`;
  if (version.localeCompare("20.19", "en", { numeric: true }) < 0)
    return error("installation", `${versions} It needs Node 20.19 or newer. ${remedy}`);
  const end = END_OF_LIFE[parseInt(version, 10)];
  if (end === undefined)
    return warning("installation", `${versions} This Node is newer than those that Rotunda was tested with.`);
  if (today <= end) return ok("installation", versions);
  return warning("installation", `${versions} Security fixes for this Node ended on ${end}. ${remedy}`);
}
