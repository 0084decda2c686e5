import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { changedPaths } from "../../scripts/changed-tests/changed-paths.js";
import { readTestFiles, ROOTS, selectTests, suiteOf } from "../../scripts/changed-tests/select-tests.js";
import { packageRoot } from "../../src/platform/package-root.js";

const root = packageRoot();
const testFiles = readTestFiles(root);
const select = (...paths: string[]) => selectTests(paths, testFiles);

describe("the tests of changed paths", () => {
  it("are those that cover the folder or one above it", () => {
    expect(select("src/extensions/search/new.ts").files).toEqual([
      "test/cluster/search.test.ts",
      "test/web/search.test.ts",
    ]);
    expect(select("src/domain/ballot/secret/new.ts").files).toEqual(
      expect.arrayContaining(["test/soak/secrecy/sizes.test.ts", "test/verification/recount.test.ts"]),
    );
  });

  it("take a star for any one folder", () => {
    expect(select("src/domain/comments/module.ts").files).toContain("test/cluster/node-query.test.ts");
    expect(select("src/domain/comments/other/module.ts").files).not.toContain("test/cluster/node-query.test.ts");
  });

  it("include a changed long file, but no deleted one and none of npm test", () => {
    const changed = ["test/web/hall.test.ts", "test/web/gone.test.ts", "test/api/example.test.ts", "LICENSE"];
    expect(select(...changed).files).toEqual(["test/web/hall.test.ts"]);
  });

  it("include the users of a helper, also through other helpers, unless most files use it", () => {
    expect(select("test/web/quotas/breakout-fills.ts").files).toContain("test/web/quotas.test.ts");
    expect(select("test/web/network.ts")).toEqual({ files: [], sharedPaths: ["test/web/network.ts"] });
  });
});

describe("the lines `// Covers: …` at the top of long files", () => {
  const starts = [...testFiles.values()].flatMap(({ covers }) => covers);
  const pathsOf = (start: string) => ROOTS.map((folder) => folder + start.replace(/\*.*/, ""));

  it("name only paths that exist", () => {
    const exists = (path: string) =>
      path.endsWith("/")
        ? existsSync(path)
        : existsSync(dirname(path)) && readdirSync(dirname(path)).some((name) => name.startsWith(basename(path)));
    expect(starts.filter((start) => !pathsOf(start).some((path) => exists(join(root, path))))).toEqual([]);
  });

  it("name each module, client, page and feature", () => {
    const folders = [
      "src",
      "src/domain",
      "src/extensions",
      "src/platform",
      "clients",
      "clients/web/src/pages",
      "clients/web/src/features",
    ].flatMap((parent) =>
      readdirSync(join(root, parent), { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map(({ name }) => `${parent}/${name}/`),
    );
    expect(folders.filter((folder) => !starts.flatMap(pathsOf).some((path) => path.startsWith(folder)))).toEqual([]);
  });

  it("stand in every long file, and in no other test", () => {
    const isWrong = (file: string) => testFiles.get(file)!.covers.length > 0 !== Boolean(suiteOf(file));
    expect([...testFiles.keys()].filter((file) => file.startsWith("test/") && isWrong(file))).toEqual([]);
  });
});

it(".ci/long-files lists only long files that exist", () => {
  const listed = readFileSync(join(root, ".ci/long-files"), "utf8").match(/^[^#\n].*/gm)!;
  expect(listed.filter((file) => !testFiles.has(file) || !suiteOf(file))).toEqual([]);
});

describe("the changed paths", () => {
  const cwd = mkdtempSync(join(tmpdir(), "rotunda-changed-"));
  afterAll(() => rmSync(cwd, { recursive: true }));
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...args], { cwd, stdio: "pipe" });
  const commit = (...names: string[]) => {
    for (const name of names) writeFileSync(join(cwd, name), name);
    git("add", ".");
    git("commit", "--no-gpg-sign", "--no-verify", "--message", "test");
  };

  it("are the committed, moved, edited and new ones, without later changes of the base", () => {
    git("init", "--initial-branch", "main");
    commit("kept", "moved", "edited");
    commit("only on main");
    git("switch", "--create", "work", "HEAD~");
    git("mv", "moved", "déplacé");
    commit("committed");
    for (const name of ["edited", "new file"]) writeFileSync(join(cwd, name), "");
    expect(changedPaths(cwd, "main")!.sort()).toEqual(["committed", "déplacé", "edited", "moved", "new file"]);
    expect(changedPaths(cwd, "mian")).toBeNull();
  });
});
