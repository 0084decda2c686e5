import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterAll, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-imports-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** For each rule, imports that break only this one. They import types, which are the easiest to overlook. */
const SERVER = {
  "no-cycles": ["ballot/a.service > ballot/a.inputs", "ballot/a.inputs > ballot/a.service"],
  "only-modules-import-mutations": ["ballot/b.service > ballot/b.mutations"],
  "recommendation-imports-only-earlier-modules": ["recommendation/a > comments/a"],
  "core-imports-only-tables-of-extensions": ["split/a > ../extensions/mail/a"],
  "mail-imports-only-earlier-modules": ["../extensions/mail/b > ../extensions/search/a"],
  "modules-do-not-import-the-server": ["../extensions/mail/d > ../server/a"],
  "platform-imports-only-platform": ["../platform/a > ../extensions/mail/e"],
};
const WEB = {
  "web-folders-do-not-import-the-entry": ["live/a > app"],
  "features-do-not-import-pages": ["features/reading/a > pages/hall/a"],
  "shared-code-imports-no-page-or-feature": ["api/a > features/notices/a"],
  "no-cycles-between-web-folders": [
    "features/drafting/a > features/drafting-group/a",
    "features/drafting-group/b > features/drafting/b",
  ],
  "sub-folders-do-not-import-their-parents": ["pages/secretariat/mail/a > pages/secretariat/a"],
  "parts-do-not-import-their-sub-folders": ["parts/a > parts/text/a"],
};
const COMMON = { "common-imports-nothing": ["common/a > src/domain/ballot/c"] };
const ALLOWED = [
  "split/allowed-1 > ../extensions/mail/a.entity",
  "split/allowed-2 > ../extensions/mail/a.enums",
  "../extensions/mail/allowed-3 > repeating/a",
];

it("the import check refuses cycles and imports against the layers", () => {
  writeFileSync(join(folder, "tsconfig.json"), "{}");
  for (const line of [...Object.values(SERVER).flat(), ...ALLOWED]) addImport("src/domain", line);
  for (const line of Object.values(WEB).flat()) addImport("clients/web/src", line);
  for (const line of Object.values(COMMON).flat()) addImport(".", line);
  const { stdout, stderr } = spawnSync(
    join(packageRoot(), "node_modules/.bin/depcruise"),
    ["src", "common", "clients", "--output-type", "json", "--config", join(packageRoot(), ".dependency-cruiser.cjs")],
    { cwd: folder, encoding: "utf8" },
  );
  expect(stderr).toBe("");
  const { summary } = JSON.parse(stdout) as { summary: { violations: { from: string; rule: { name: string } }[] } };
  expect(summary.violations.filter(({ from }) => from.includes("allowed"))).toEqual([]);
  expect(new Set(summary.violations.map(({ rule }) => rule.name))).toEqual(
    new Set(Object.keys({ ...SERVER, ...WEB, ...COMMON })),
  );
});

function addImport(base: string, line: string): void {
  const [from, to] = line.split(" > ").map((name) => join(folder, base, name)) as [string, string];
  for (const file of [from, to]) mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${from}.ts`, `import type { A } from "./${relative(dirname(from), to)}.js";\n`);
  writeFileSync(`${to}.ts`, "export type A = 1;\n", { flag: "a" });
}
