/**
 * `npm run schema`: writes schema/schema.graphql and the JSON Schema of conference files. With `--check`, only compares
 * them and exits with 1 if one is outdated.
 */
import "reflect-metadata";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { schemaText } from "../src/platform/http/schema-file.js";
import { packageRoot } from "../src/platform/package-root.js";
import { JSON_SCHEMA_FILE, jsonSchemaText } from "../src/domain/conference-import/file/json-schema.rules.js";
import type { RehearsalRunner } from "../src/domain/rehearsal/rehearsal.service.js";
import type { Infrastructure } from "../src/server/infrastructure.js";
import { buildRotundaSchema } from "../src/server/schema.js";
import { createServices } from "../src/server/services.js";

// Without a database: the schema needs only the classes of the resolvers.
const schema = buildRotundaSchema(
  createServices({} as Infrastructure, () => undefined, {} as RehearsalRunner).resolvers,
);
const files = {
  "schema.graphql": `# Made by \`npm run schema\`. A test fails when the code differs.\n\n${schemaText(schema)}`,
  [JSON_SCHEMA_FILE]: jsonSchemaText(),
};
for (const [name, text] of Object.entries(files)) {
  const path = join(packageRoot(), "schema", name);
  if (!process.argv.includes("--check")) await writeFile(path, text);
  else if ((await readFile(path, "utf8").catch(() => "")) !== text) {
    console.error(`schema/${name} is outdated. Run: npm run schema`);
    process.exitCode = 1;
  }
}
