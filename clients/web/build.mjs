/**
 * Builds the web app into dist/clients/web, or into the directory given as the first argument: the files that Vite
 * makes, one HTML page per language, and compressed copies of everything. `--sizes` prints the file sizes.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { build } from "vite";
import { inLanguage, LANGUAGES } from "./page.mjs";
import configFor from "./vite.config.mjs";

const here = dirname(fileURLToPath(import.meta.url));

/**
 * Writes into a temporary directory and renames it at the end, so an interrupted build does not damage the previous
 * one.
 */
export async function buildWebApp(target = join(here, "../../dist/clients/web")) {
  const out = resolve(target);
  const [raw, staging] = ["vite", "tmp"].map((name) => `${out}.${process.pid}.${name}`);
  const config = configFor({ command: "build" });
  await build({ ...config, logLevel: "error", build: { ...config.build, outDir: raw } });
  mkdirSync(staging, { recursive: true });
  const files = [];
  for (const file of filesIn(raw)) {
    const name = relative(raw, file).replaceAll("\\", "/");
    if (name !== "index.html") files.push(await write(staging, name, readFileSync(file)));
  }
  const script = readFileSync(join(here, "early.js"));
  const early = `assets/early-${createHash("sha256").update(script).digest("base64url").slice(0, 8)}.js`;
  files.push(await write(staging, early, script));
  const page = readFileSync(join(raw, "index.html"), "utf8");
  for (const language of LANGUAGES) {
    const html = inLanguage(page, language, headOf(language, files, early));
    await write(staging, `index.${language}.html`, html);
    // A server with demo data sends this one, so the web app knows it before it draws anything.
    await write(staging, `demo.${language}.html`, html.replace("<html ", "<html data-demo "));
  }
  // A running server reads this directory. Renaming takes less time than deleting.
  if (existsSync(out)) renameSync(out, `${staging}.old`);
  renameSync(staging, out);
  rmSync(`${staging}.old`, { recursive: true, force: true });
  rmSync(raw, { recursive: true, force: true });
  return { out, files };
}

/**
 * Returns tags for the page's head: one preloads the messages, the other runs early.js, which hides the sign-in form
 * from people who are signed in.
 */
function headOf(language, files, early) {
  const catalogue = files.find(
    ({ file }) => file.startsWith("assets/shell-") && file.endsWith(`.messages.${language}.json`),
  )?.file;
  if (!catalogue) throw new Error(`web app: no messages were built for "${language}"`);
  return `<script src="/web/${early}"></script><link rel="preload" as="fetch" href="/web/${catalogue}" crossorigin>`;
}

async function write(directory, name, content) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_SIZE_HINT]: content.length };
  const [br, gz] = await Promise.all([
    promisify(brotliCompress)(content, { params }),
    promisify(gzip)(content, { level: 9 }),
  ]);
  mkdirSync(dirname(join(directory, name)), { recursive: true });
  writeFileSync(join(directory, name), content);
  writeFileSync(join(directory, `${name}.br`), br);
  writeFileSync(join(directory, `${name}.gz`), gz);
  return { file: name, size: content.length, gzip: gz.length, br: br.length };
}

function filesIn(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [target] = process.argv.slice(2).filter((argument) => !argument.startsWith("--"));
  const { out, files } = await buildWebApp(target);
  console.log(`web app: ${files.length} files in ${relative(process.cwd(), out)}`);
  if (process.argv.includes("--sizes")) console.table(files.sort((a, b) => b.gzip - a.gzip));
}
