/**
 * Finds words that the project has replaced by standard terms. `npm run check` runs it. docs/glossary.md explains the terms in use.
 * Public and stored names that contain an old word stay, because clients and data use them: `PUBLIC` lists them.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";

const SEARCHED = [
  "src",
  "clients",
  "test",
  "schema",
  "docs",
  "scripts",
  "bench",
  "README.md",
  "ARCHITECTURE.md",
  "CONTRIBUTING.md",
];
const SKIPPED = [
  "/generated/", // follows the schema and the operations
  "clients/web/messages/", // the texts of the web app, in four languages
  "schema/operations/contract.graphql", // stays valid word for word
  "scripts/check-vocabulary.mjs",
];

const PUBLIC = [
  /\bdeeds: (Int! @deprecated|"mutationCount")/, // a former name in the schema
  /getBy(Text|Role|Label)\(/, // tests that quote the texts of the web app
  /(\.|readonly |\{ )deed\b/, // a property of the script of the simulated conference, which has a fingerprint
  /\bdeed\b.*(client_mutation|input_hash|: string)|row\.deed/, // a column of `client_mutation`
];

const OLD = [
  [/\bdeeds?\b/i, "mutation, or action in the web app"],
  [/\bbooths?\b/i, "voter status"],
  [/\b(is|are|was|were|be|been|gets?|not) told\b/i, "receive, notify, publish an event"],
  [/\b(locks?|rows?|ballots?|tables?) (is|are|was) held\b|\bholdTable\b/i, "lock"],
  [/\b(a|the|this|each|every|another) bod(y|ies)\b(?! (of|is|has|with|limit))/i, "round table, or payload of an event"],
  [/\b(a|the|this|each|every|another) room('s)?\b(?! (in|of) the building)/i, "round table, or page of the web app"],
  [/\bwhoever\b|\bstrangers?\b/i, "a precise noun, such as viewer, caller, client or delegate"],
  [/\banew\b/i, "again"],
  [/\bboth doors\b|\bdoorbell\b/i, "HTTP and WebSocket; notification"],
  [/\brefusalType\b|\.(refusals|words)\.ts\b/, "domain error, enum"],
  [/\b(lineage|intake|conduct|speaking)\/(?!\*)/, "the new folder"],
];

const files = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard", ...SEARCHED], {
  encoding: "utf8",
})
  .split("\0")
  .filter((path) => /\.(ts|tsx|js|mjs|graphql|md|css|html)$/.test(path) && existsSync(path))
  .filter((path) => !SKIPPED.some((part) => path.includes(part)));

let found = 0;
for (const path of files)
  for (const [index, line] of readFileSync(path, "utf8").split("\n").entries()) {
    if (PUBLIC.some((name) => name.test(line))) continue;
    // Separates the words of an identifier: `lockTheRoom` becomes “lock The Room”.
    const words = `${line} ${line.replace(/([a-z\d])([A-Z])/g, "$1 $2").replaceAll("_", " ")}`;
    for (const [old, term] of OLD) {
      const match = old.exec(words);
      if (!match) continue;
      found += 1;
      console.error(`${path}:${index + 1}: instead of “${match[0]}”, write: ${term}`);
    }
  }
process.exit(found > 0 ? 1 : 0);
