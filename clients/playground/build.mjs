/**
 * Builds the offline playground into dist/clients/playground, or into the directory given as the first argument. It
 * consists of GraphiQL and its workers from @graphql-yoga/render-graphiql, the modules of this folder and the example
 * operations. The server needs nothing else at run time, so the package stays a devDependency. Each file name contains
 * a hash of the content, and all files are compressed here.
 *
 * The page holds an access token, so it loads no code from other servers, and its policy allows no inline scripts. An
 * update of the package may require changes to our modules.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { readExamples } from "./examples.mjs";
import { readRoles } from "./roles.mjs";
import { hashed, writeDirectory } from "./static-files.mjs";

const here = dirname(fileURLToPath(import.meta.url));
const PUBLIC_PATH = "/playground/";
/** A module must come after the modules that it imports, because their hashed names are part of its content. */
const MODULES = [
  "environment",
  "elements",
  "token",
  "transport",
  "editors",
  "known-ids",
  "changes",
  "live-panel",
  "subscriptions",
  "stand-ins",
  "schema-view",
  "live-role",
  "placeholders",
  "role-switch",
  "session",
  "storage",
  "snippet",
  "example-menu",
  "bar",
  "rotunda",
];

export async function buildPlayground(target = join(here, "../../dist/clients/playground")) {
  const out = resolve(target);
  const assets = await collectAssets();
  const files = [...assets.values(), { file: "index.html", content: Buffer.from(fill(read("index.html"), assets)) }];
  await writeDirectory(out, files);
  return { out, files };
}

/** @returns {Promise<Map<string, { file: string, content: Buffer }>>} by name without hash, e.g. "graphiql.js" */
async function collectAssets() {
  const assets = new Map();
  const add = (name, text) => assets.set(name, hashed(name, text));
  const graphiql = await import("@graphql-yoga/render-graphiql/graphiql");
  add("graphiql.js", graphiql.js);
  add("graphiql.css", graphiql.css);
  for (const worker of ["editorWorkerService", "jsonWorker", "graphqlWorker"]) add(`${worker}.js`, graphiql[worker]);
  for (const file of ["rotunda.css", "live-panel.css", "favicon.svg"]) add(file, read(file));
  add("graphql.js", await bundle("graphql.js"));
  addSocketClient(add, assets);
  add("generated.js", generated(assets));
  for (const name of MODULES) add(`${name}.js`, linkImports(read(`${name}.js`), assets));
  return assets;
}

/** @type {(file: string) => Promise<string>} */
async function bundle(file) {
  const { output } = await build({
    input: join(here, file),
    platform: "browser",
    write: false,
    output: { minify: true },
  });
  return output[0].code;
}

/** The browser client of graphql-ws is one module and a shared chunk with a hashed name. Neither imports a package. */
function addSocketClient(add, assets) {
  const client = fileURLToPath(import.meta.resolve("graphql-ws/client"));
  const source = readFileSync(client, "utf8");
  const chunks = new Set([...source.matchAll(/from ['"]\.\/([^'"]+)['"]/g)].map(([, chunk]) => chunk));
  for (const chunk of chunks) add(chunk, readFileSync(join(dirname(client), chunk), "utf8"));
  add("graphql-ws.js", linkImports(source, assets));
}

/** Generates a module with the workers' URLs (by Monaco's labels), the examples and the roles. */
function generated(assets) {
  const url = (name) => PUBLIC_PATH + assets.get(name).file;
  const workers = {
    editorWorkerService: url("editorWorkerService.js"),
    json: url("jsonWorker.js"),
    graphql: url("graphqlWorker.js"),
  };
  const examples = readExamples();
  const values = { workers, examples, roles: readRoles(examples) };
  return Object.entries(values)
    .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};\n`)
    .join("");
}

function linkImports(source, assets) {
  return source.replace(/(from |import )(['"])\.\/([^'"]+)\2/g, (_all, keyword, _quote, name) => {
    const asset = assets.get(name);
    if (!asset) throw new Error(`${name} is imported before it is built: check the order of MODULES.`);
    return `${keyword}"./${asset.file}"`;
  });
}

function fill(template, assets) {
  return template.replace(/\{\{([^}]+)\}\}/g, (_all, name) => PUBLIC_PATH + assets.get(name).file);
}

const read = (file) => readFileSync(join(here, file), "utf8");

if (process.argv[1] && existsSync(process.argv[1]) && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const { out, files } = await buildPlayground(process.argv[2]);
  console.log(`playground: ${files.length} files in ${out}`);
}
