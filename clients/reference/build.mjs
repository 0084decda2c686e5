/**
 * Builds the API reference into dist/clients/reference. All its pages are rendered here, into one module. In the
 * browser, reference.js shows the page that the address names after `#`, and searches.
 *
 * It uses no generator, which the first start of every clone would have to install: SpectaQL 3.0.9 needs 384 packages,
 * and Magidoc 6.4.5 installs some outside of our lock file. Of the Markdown in descriptions, only `code` is rendered.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSchema } from "graphql";
import { CORE_OPERATIONS } from "../../dist/src/server/core-list.js";
import { readExamples } from "../playground/examples.mjs";
import { hashed, writeDirectory } from "../playground/static-files.mjs";
import { readModules } from "./modules.mjs";
import { renderReference } from "./pages.mjs";

const at = (path) => join(fileURLToPath(new URL(".", import.meta.url)), path);
const read = (path) => readFileSync(at(path), "utf8");
const fill = (template, values) => template.replace(/\{\{([^}]+)\}\}/g, (_all, name) => values[name]);

const schema = buildSchema(read("../../schema/schema.graphql"), { assumeValidSDL: true });
const { navigation, pages, names, core } = renderReference({
  schema,
  coreSchema: buildSchema(read("../../schema/core.graphql"), { assumeValidSDL: true }),
  coreOperations: CORE_OPERATIONS,
  modules: readModules(schema, at("../../src")),
  examples: readExamples(),
  introduction: read("introduction.html"),
});

const content = hashed("content.js", `export default ${JSON.stringify({ pages, corePages: core.pages, names })};\n`);
const assets = {
  "reference.js": hashed("reference.js", read("reference.js").replace("./content.js", `./${content.file}`)),
  "reference.css": hashed("reference.css", read("reference.css")),
  "favicon.svg": hashed("favicon.svg", read("../playground/favicon.svg")),
};
const addresses = Object.fromEntries(Object.entries(assets).map(([name, { file }]) => [name, `/reference/${file}`]));
const index = {
  file: "index.html",
  content: Buffer.from(fill(read("index.html"), { ...addresses, navigation, coreNavigation: core.navigation })),
};
await writeDirectory(at("../../dist/clients/reference"), [index, content, ...Object.values(assets)]);
console.log(`reference: ${Object.keys(pages).length} pages in dist/clients/reference`);
