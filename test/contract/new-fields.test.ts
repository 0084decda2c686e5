import { afterAll, describe, expect, it } from "@jest/globals";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../src/platform/package-root.js";

const root = packageRoot();
const sources = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".ts"))
  .map((file) => ({ file, text: readFileSync(join(root, "src", file), "utf8") }));

describe("a function that lists its columns by hand", () => {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-written-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  const RIGHT = [
    `import type { Written } from "${root}/src/platform/database/written.js";`,
    `class Note { id!: string; body!: string; locale!: string | null; isQuestion!: boolean }`,
    `declare const note: Note, older: Omit<Note, "isQuestion">, marks: { isQuestion?: boolean };`,
    `declare function insert(...notes: Written<Note, "id" | "body", "locale">[]): void;`,
    `insert({ id: "1", body: "Yes." }, { id: "2", body: "Oui.", locale: "FR" }, older);`,
  ];
  const WRONG = {
    "another column": `insert({ id: "1", body: "Why?", isQuestion: true });`,
    "another column in a spread": `insert({ id: "1", body: "Why?", ...marks });`,
    "another column in a variable": `const row = { id: "1", body: "Why?", isQuestion: true }; insert(row);`,
    "another column in a list": `insert(...["1"].map((id) => ({ id, body: "Why?", isQuestion: true })));`,
    "a whole entity with a further column": `insert(note);`,
    "a missing column": `insert({ id: "1" });`,
    "a name that is no column": `type Misspelt = Written<Note, "bdoy">;`,
  };

  it("takes the columns that it writes, and the type checker refuses all others", () => {
    writeFileSync(join(folder, "notes.mts"), [...RIGHT, ...Object.values(WRONG)].join("\n"));
    const compilerOptions = { noUnusedLocals: false, incremental: false, types: [] };
    const config = { extends: join(root, "tsconfig.json"), compilerOptions, include: ["notes.mts"] };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    const tsc = join(root, "node_modules/typescript-7/bin/tsc");
    const { stdout } = spawnSync(process.execPath, [tsc, "--pretty", "false"], { cwd: folder, encoding: "utf8" });
    const lines = [...RIGHT, ...Object.keys(WRONG)];
    const refused = [...stdout.matchAll(/^\S.*/gm)].map(([error]) => {
      const line = /^notes\.mts\((\d+),/.exec(error)?.[1];
      return line ? lines[Number(line) - 1] : error;
    });
    expect([...new Set(refused)]).toEqual(Object.keys(WRONG));
  });

  it("has a statement in its file with all columns that its `Written` type names", () => {
    const declarations = sources.flatMap(({ file, text }) =>
      [...text.matchAll(/\bWritten<\s*(?:Omit<[^>]+>|\w+),([\s"\w|,]+)>/g)].map(([, list]) => {
        const columns = list!.match(/\w+/g)!.map((name) => name.replace(/[A-Z]/g, "_$&").toLowerCase());
        const statements = text.match(/(INSERT INTO|UPDATE) \w+ (?:[^`\n]*",\n|[^`]*`)/g) ?? [];
        const missing = statements.map((sql) => columns.filter((column) => !sql.match(/\w+/g)!.includes(column)));
        return { file, missing: missing.sort((a, b) => a.length - b.length)[0] ?? columns };
      }),
    );
    expect(declarations.length).toBeGreaterThan(10);
    expect(declarations.filter(({ missing }) => missing.length > 0)).toEqual([]);
  });
});
