import { existsSync, globSync, readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";

const read = (path) => readFileSync(path, "utf8");
const { exports } = JSON.parse(read("clients/sdk/package.json"));

it("the SDK exports the entry points of the table in its README, and no others", () => {
  const table = /^\| import from[^]*?\n\n/m.exec(read("clients/sdk/README.md"))![0];
  const firstCells = table.match(/^\| `[^|]+/gm)!.join();
  const listed = [...firstCells.matchAll(/`([^`]+)`/g)].map(([, name]) => (name === "rotunda-sdk" ? "." : `./${name}`));
  expect(Object.keys(exports).sort()).toEqual(listed.sort());
});

it("each module that the SDK exports has a source", () => {
  const modules = Object.values(exports).filter((target) => String(target).endsWith(".js"));
  const hasSource = (file) => [file, file.replace(/js$/, "ts")].some((name) => existsSync(`clients/sdk/${name}`));
  expect(modules.filter((file) => !hasSource(file))).toEqual([]);
});

it("the SDK exports everything that the manual and the examples import", () => {
  const files = globSync(["README.md", "docs/**/*.md", "clients/sdk/README.md", "clients/examples/**/*.{ts,js,jsx}"]);
  const imported = files.flatMap((file) =>
    [...read(file).matchAll(/rotunda-sdk\/([\w-]+(?:\.\w+)?)/g)].map(([, name]) => ({ file, name })),
  );
  expect(imported.length).toBeGreaterThan(15);
  expect(imported.filter(({ name }) => !exports[`./${name}`])).toEqual([]);
});
