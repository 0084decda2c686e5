/**
 * `npm run schema`: writes schema/schema.graphql, its core, the JSON Schema of conference files, and the SDK's list of
 * mutations that are safe to repeat. With `--check`, only compares them and exits with 1 if one is outdated.
 */
import "reflect-metadata";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SAFE_TO_REPEAT } from "../src/platform/graphql/mutation.js";
import { packageRoot } from "../src/platform/package-root.js";
import { JSON_SCHEMA_FILE, jsonSchemaText } from "../src/domain/conference-import/file/json-schema.rules.js";
import type { RehearsalRunner } from "../src/extensions/rehearsal/rehearsal.service.js";
import type { Infrastructure } from "../src/server/infrastructure.js";
import { buildRotundaSchema } from "../src/server/schema.js";
import { schemaText } from "../src/server/schema-order.js";
import { createServices } from "../src/server/services.js";
import { coreSchemaText } from "./core-schema.js";

// Without a database: the schema needs only the classes of the resolvers.
const schema = buildRotundaSchema(
  createServices({} as Infrastructure, () => undefined, {} as RehearsalRunner).resolvers,
);
const safeMutations = Object.values(schema.getMutationType()!.getFields())
  .filter(({ description }) => description?.endsWith(SAFE_TO_REPEAT))
  .map(({ name }) => `  "${name}",\n`)
  .sort();
const files = {
  "schema/schema.graphql": `# Made by \`npm run schema\`. A test fails when the code differs.\n\n${schemaText(schema)}`,
  "schema/core.graphql": `# Made by \`npm run schema\` from src/server/core-list.ts.\n\n${coreSchemaText(schema)}`,
  [`schema/${JSON_SCHEMA_FILE}`]: jsonSchemaText(),
  "clients/sdk/safe-mutations.ts": `/** The mutations that the schema marks as safe to repeat. Made by \`npm run schema\`. */
export const SAFE_MUTATIONS: readonly string[] = [\n${safeMutations.join("")}];\n`,
};
for (const [name, text] of Object.entries(files)) {
  const path = join(packageRoot(), name);
  if (!process.argv.includes("--check")) await writeFile(path, text);
  else if ((await readFile(path, "utf8").catch(() => "")) !== text) {
    console.error(`${name} is outdated. Run: npm run schema`);
    process.exitCode = 1;
  }
}
