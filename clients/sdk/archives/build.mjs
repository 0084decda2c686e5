/**
 * Packs the SDK into dist/clients/sdk/archives, from where a server sends it as /sdk.tgz. The same sources give the same
 * bytes, so the checksum in a client's lock file survives a new build.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const output = join(import.meta.dirname, "../../../dist/clients/sdk/archives");
const work = mkdtempSync(join(tmpdir(), "rotunda-sdk-"));
process.once("exit", () => rmSync(work, { recursive: true, force: true }));
const folder = join(work, "rotunda-sdk");

execFileSync(process.execPath, [join(import.meta.dirname, "../build.mjs"), work]);
rmSync(output, { recursive: true, force: true });
mkdirSync(output, { recursive: true });
pack("with-schema.tgz");
for (const file of ["schema.graphql", "core.graphql", "schema.d.ts"]) rmSync(join(folder, file));
await removeNamesOfFields(join(folder, "schema-types.js"));
pack("without-schema.tgz");

/** Without these names the cache still works, but Apollo Client warns during development when a list shrinks. */
async function removeNamesOfFields(file) {
  const { typePolicies, ...others } = await import(pathToFileURL(file).href);
  const embedded = Object.entries(typePolicies).filter(([, { keyFields }]) => keyFields === false);
  const kept = Object.fromEntries(embedded.map(([name, { keyFields, merge }]) => [name, { keyFields, merge }]));
  const values = Object.entries({ ...others, typePolicies: kept });
  writeFileSync(file, values.map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};\n`).join(""));
}

function pack(name) {
  const [npm, ...start] = process.env.npm_execpath?.endsWith(".js")
    ? [process.execPath, process.env.npm_execpath]
    : ["npm"];
  // An npm that runs this build passes its options on, such as --dry-run. And the user may have no home folder for a cache.
  const env = Object.fromEntries(Object.entries(process.env).filter(([key]) => !/^npm_config_/i.test(key)));
  const options = [
    "--loglevel=error",
    "--no-update-notifier",
    "--cache",
    join(work, "cache"),
    "--pack-destination",
    work,
  ];
  execFileSync(npm, [...start, "pack", ...options], { cwd: folder, env });
  const archive = readdirSync(work).find((file) => file.endsWith(".tgz"));
  cpSync(join(work, archive), join(output, name));
}
