// Covers: scripts/rotunda.mjs cli/
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "rotunda-command-line-")));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Returns a package whose program prints a hint and the place of a file. `link`: where it is linked as a command. */
function newPackage(path: string, link?: string): string {
  const root = join(folder, path);
  for (const file of ["dist/src/platform/package-root.js", "dist/src/platform/shell.js"])
    cpSync(join(packageRoot(), file), join(root, file));
  writeFileSync(join(root, "package.json"), `{ "type": "module" }`);
  mkdirSync(join(root, "scripts"));
  writeFileSync(
    join(root, "scripts/rotunda.mjs"),
    `import { commandLine, packageFile } from "../dist/src/platform/package-root.js";
     console.log(JSON.stringify({ hint: commandLine("admin", "help"), file: packageFile("docs/using/files.md") }));`,
  );
  if (link !== undefined) {
    mkdirSync(dirname(join(folder, link)), { recursive: true });
    symlinkSync(join(root, "scripts/rotunda.mjs"), join(folder, link));
  }
  return root;
}

function printedBy(root: string, cwd: string, env: NodeJS.ProcessEnv = {}): { hint: string; file: string } {
  const script = join(root, "scripts/rotunda.mjs");
  return JSON.parse(execFileSync(process.execPath, [script], { cwd, env, encoding: "utf8" }));
}

const clone = newPackage("clone");
writeFileSync(join(clone, "package-lock.json"), "{}");
const local = newPackage("project/node_modules/rotunda", "project/node_modules/.bin/rotunda");
const global = newPackage("usr/lib/rotunda", "usr/bin/rotunda");
const cached = newPackage("Ada's $cache/node_modules/rotunda", "Ada's $cache/node_modules/.bin/rotunda");
const byPath = (root: string): string => `node ${root}/scripts/rotunda.mjs admin help`;

describe("a hint", () => {
  it("uses npm run inside a clone", () => {
    expect(printedBy(clone, clone)).toEqual({ hint: "npm run admin -- help", file: "docs/using/files.md" });
    expect(printedBy(clone, join(clone, "scripts")).hint).toBe("npm run admin -- help");
  });

  it("uses paths outside a clone, also after npm --prefix", () => {
    const expected = { hint: byPath(clone), file: "clone/docs/using/files.md" };
    expect(printedBy(clone, folder)).toEqual(expected);
    expect(printedBy(clone, clone, { npm_config_local_prefix: clone, INIT_CWD: folder })).toEqual(expected);
  });

  it("uses npx only inside the project that has installed Rotunda", () => {
    const env = { PATH: join(folder, "project/node_modules/.bin") };
    expect(printedBy(local, join(folder, "project"), env)).toEqual({
      hint: "npx rotunda admin help",
      file: "node_modules/rotunda/docs/using/files.md",
    });
    expect(printedBy(local, folder, env).hint).toBe(byPath(local));
  });

  it("uses the name on the PATH only if it starts this Rotunda", () => {
    const env = { PATH: join(folder, "usr/bin") };
    expect(printedBy(global, folder, env).hint).toBe("rotunda admin help");
    expect(printedBy(local, folder, env).hint).toBe(byPath(local));
  });

  it("starts the same Rotunda again from the cache of npx, whatever its folder is called", () => {
    const cwd = join(folder, "project");
    const printed = printedBy(cached, cwd, { PATH: join(cached, "../.bin") });
    expect(printed.file).toBe(join(cached, "docs/using/files.md"));
    const env = { PATH: dirname(process.execPath) };
    expect(JSON.parse(execFileSync("/bin/sh", ["-c", printed.hint], { cwd, env, encoding: "utf8" }))).toEqual(printed);
  });
});
