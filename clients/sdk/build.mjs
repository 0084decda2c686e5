/**
 * `npm run pack:sdk`: writes the npm package of the SDK to dist/sdk/, with the schema, its core and its types in TypeScript.
 * With a folder as its argument, it writes to rotunda-sdk/ in that folder.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codegen } from "@graphql-codegen/core";
import * as typescript from "@graphql-codegen/typescript";
import { parse } from "graphql";
import * as schemaTypes from "./schema-types.js";

const source = import.meta.dirname;
const root = join(source, "../..");
const output = process.argv[2] ? join(process.argv[2], "rotunda-sdk") : join(root, "dist/sdk");
rmSync(output, { recursive: true, force: true });
mkdirSync(output, { recursive: true });

// The native compiler needs a tenth of the time, and each build of Rotunda waits for it.
const compiler = [
  join(root, "node_modules/typescript-7/bin/tsc"),
  ...["--ignoreConfig", "--strict", "--skipLibCheck", "--declaration", "--types", ""],
  ...["--target", "es2022", "--lib", "es2022,dom", "--module", "esnext", "--moduleResolution", "bundler"],
  ...["--rootDir", source, "--outDir", output],
];
const files = readdirSync(source).flatMap((file) => (file.endsWith(".ts") ? [join(source, file)] : []));
if (spawnSync(process.execPath, [...compiler, ...files], { stdio: ["ignore", 2, 2] }).status !== 0) process.exit(1);

const schema = readFileSync(join(root, "schema/schema.graphql"), "utf8");
const types = await codegen({
  schema: parse(schema),
  documents: [],
  config: {
    scalars: { ID: "string", ...schemaTypes.scalars },
    enumsAsTypes: true,
    avoidOptionals: { field: true },
  },
  filename: "schema.d.ts",
  plugins: [{ typescript: {} }],
  pluginMap: { typescript },
});
writeFileSync(join(output, "schema.d.ts"), types);
writeFileSync(join(output, "schema.graphql"), schema);
cpSync(join(root, "schema/core.graphql"), join(output, "core.graphql"));
const constants = Object.entries(schemaTypes).map(
  ([name, value]) => `export const ${name} = ${JSON.stringify(value)};\n`,
);
writeFileSync(join(output, "schema-types.js"), constants.join(""));
cpSync(join(source, "schema-types.d.ts"), join(output, "schema-types.d.ts"));
// This package lacks the manual, so links to it become the names of its pages.
const readme = readFileSync(join(source, "README.md"), "utf8");
writeFileSync(
  join(output, "README.md"),
  readme.replace(/\[([^\]]+)\]\(\.\.\/\.\.\/([^)]+)\)/g, "$1 (`$2` of Rotunda)"),
);
cpSync(join(root, "LICENSE"), join(output, "LICENSE"));
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const manifest = { version, ...JSON.parse(readFileSync(join(source, "package.json"), "utf8")) };
writeFileSync(join(output, "package.json"), JSON.stringify(manifest, null, 2));
