/** `npm run docs`: writes the generated tables into the manual. With `--check`, only exits with 1 if a page is outdated. */
import "reflect-metadata";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PAGES, withFigures } from "../../bench/figures/pages.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { errorTables } from "./error-tables.js";
import { fileTables } from "./file-tables.js";
import { loadTables } from "./load-tables.js";
import { withTables } from "./markdown.js";
import { quotaTables } from "./quota-tables.js";

const read = (name: string): string => readFileSync(join(packageRoot(), name), "utf8");

const GENERATORS: Readonly<Record<string, (page: string) => string>> = {
  "docs/reference/limits.md": (page) => withTables(page, { ...loadTables(), ...quotaTables() }),
  "docs/reference/errors.md": (page) => withTables(page, errorTables(read("schema/schema.graphql"))),
  "docs/reference/conference-file.md": (page) => withTables(page, fileTables()),
  ...Object.fromEntries(PAGES.map((name) => [name, withFigures])),
};

for (const [name, generate] of Object.entries(GENERATORS)) {
  try {
    const text = generate(read(name));
    if (text === read(name)) continue;
    if (process.argv.includes("--check")) throw new Error("Its tables are outdated. Run: npm run docs");
    writeFileSync(join(packageRoot(), name), text);
  } catch (error) {
    console.error(`${name}: ${(error as Error).message}`);
    process.exitCode = 1;
  }
}
