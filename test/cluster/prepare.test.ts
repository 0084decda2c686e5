// Covers: package scripts/prepare scripts/postgresql/
import { afterAll, describe, expect, it } from "@jest/globals";
import { execFileSync, spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { packageRoot } from "../../src/platform/package-root.js";
import { explainFailure } from "../../scripts/prepare-errors.mjs";
import { NOBODY } from "../support/embedded-servers.js";

const directory = mkdtempSync(join(tmpdir(), "rotunda-prepare-"));
chmodSync(directory, 0o755);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const SOURCE = "src/greeting.ts";
const COMPILED = "dist/src/greeting.js";
const PAGE = "clients/web/page.txt";
let projects = 0;

/** Returns a small project with the real scripts/prepare.mjs: one source file and a web app of one page. */
function newProject(): string {
  const project = join(directory, `project-${(projects += 1)}`);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  };
  write("package.json", JSON.stringify({ type: "module" }));
  write("package-lock.json", JSON.stringify({ packages: { "": {} } }));
  write("node_modules/.package-lock.json", JSON.stringify({ packages: {} }));
  symlinkSync(join(packageRoot(), "node_modules/@swc"), join(project, "node_modules/@swc"));
  for (const path of [
    ".swcrc",
    "scripts/prepare.mjs",
    "scripts/prepare-errors.mjs",
    "scripts/require-node.mjs",
    "scripts/postgresql",
  ])
    cpSync(join(packageRoot(), path), join(project, path), { recursive: true });
  write("ormconfig.ts", "export {};\n");
  write(SOURCE, "export const greeting: string = 'bonjour';\n");
  write(PAGE, "bonjour\n");
  write(
    "clients/web/build.mjs",
    `import { cpSync, rmSync } from "node:fs";
     rmSync("dist/clients/web", { recursive: true, force: true });
     cpSync("clients/web/page.txt", "dist/clients/web/page.txt");`,
  );
  return project;
}

/** With another database, `prepare` does not install PostgreSQL. */
const OTHER_DATABASE = { DATABASE_URL: "postgres://elsewhere" };

/** Runs `prepare` as `npm start` does. Returns the exit code and everything that it prints. */
function prepare(project: string, uid?: number, env: object = OTHER_DATABASE): { code: number | null; output: string } {
  const run = spawnSync(process.execPath, [join(project, "scripts/prepare.mjs"), "start"], {
    encoding: "utf8",
    env: { PATH: process.env["PATH"], ...env },
    ...(uid === undefined ? {} : { uid, gid: uid }),
  });
  return { code: run.status, output: run.stdout + run.stderr };
}

function builtProject(): string {
  const project = newProject();
  expect(prepare(project)).toMatchObject({ code: 0, output: expect.stringMatching(/compiled 2 files[^]*the web app/) });
  return project;
}

/** Returns the names and the times of all files, which change if anything is written. */
function filesOf(project: string): string[] {
  const paths = readdirSync(project, { recursive: true, encoding: "utf8" }).filter((path) => !path.includes("@swc"));
  return paths.map((path) => `${path} ${lstatSync(join(project, path)).mtimeMs}`).sort();
}

const isThere = (program: string): boolean => spawnSync("which", [program]).status === 0;

describe("a copy of a built folder", () => {
  it.each([
    ["cp -r", `cp -r "$0" "$1"`],
    ["cp -a", `cp -a "$0" "$1"`],
    ["tar", `mkdir "$1" && tar -C "$0" -cf - . | tar -C "$1" -xf -`],
    ["rsync -a", `rsync -a "$0/" "$1"`],
    ["rsync -r", `rsync -rl "$0/" "$1"`],
  ])("is not built again after %s", (command, script) => {
    if (!isThere(command.split(" ")[0]!)) return console.warn(`${command} is not installed: SKIPPED`);
    const original = builtProject();
    const copy = `${original}-copy`;
    execFileSync("sh", ["-c", script, original, copy]);
    const files = filesOf(copy);
    expect(prepare(copy)).toEqual({ code: 0, output: "" });
    expect(filesOf(copy)).toEqual(files);
  });

  it("does not wait for a prepare that ran in the original when it was copied", () => {
    const project = newProject();
    mkdirSync(join(project, "dist"));
    writeFileSync(join(project, "dist/.prepare.lock"), `${process.pid} 1 /another/folder`);
    expect(prepare(project).code).toBe(0);
  });
});

describe("a changed source", () => {
  it.each([
    ["TypeScript", SOURCE, COMPILED],
    ["the web app", PAGE, "dist/clients/web/page.txt"],
  ])("of %s is built even if its size and its time stay the same", (_title, source, output) => {
    const project = builtProject();
    const { atime, mtime } = statSync(join(project, source));
    const text = readFileSync(join(project, source), "utf8").replace("bonjour", "goodbye");
    writeFileSync(join(project, source), text);
    utimesSync(join(project, source), atime, mtime);
    expect(prepare(project).code).toBe(0);
    expect(readFileSync(join(project, output), "utf8")).toContain("goodbye");
    expect(prepare(project)).toEqual({ code: 0, output: "" });
  });

  it("is built if an incomplete output was left by a full disk or a crash", () => {
    const project = builtProject();
    const complete = readFileSync(join(project, COMPILED), "utf8");
    writeFileSync(join(project, COMPILED), complete.slice(0, 20));
    expect(prepare(project).output).toContain("compiled 1 file ");
    expect(readFileSync(join(project, COMPILED), "utf8")).toBe(complete);
  });

  it("removes the output of a deleted source, but not of a copy without sources", () => {
    const project = builtProject();
    renameSync(join(project, "src"), join(project, "source-is-elsewhere"));
    expect(prepare(project)).toEqual({ code: 0, output: "" });
    expect(existsSync(join(project, COMPILED))).toBe(true);
    mkdirSync(join(project, "src"));
    expect(prepare(project).output).toContain("removed 1 compiled file");
    expect(existsSync(join(project, COMPILED))).toBe(false);
  });
});

describe("the types of the web app", () => {
  const TYPES = "clients/web/src/api/generated/types.ts";
  const SCHEMA = "schema/schema.graphql";
  const OPERATION = "schema/operations/web/page.graphql";

  /** Returns a project whose generator copies the schema and an operation. */
  function projectWithTypes(): string {
    const project = newProject();
    mkdirSync(join(project, dirname(OPERATION)), { recursive: true });
    for (const path of [SCHEMA, OPERATION]) writeFileSync(join(project, path), "bonjour\n");
    writeFileSync(
      join(project, "clients/web/generate.mjs"),
      `import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
       mkdirSync("${dirname(TYPES)}", { recursive: true });
       writeFileSync("${TYPES}", readFileSync("${SCHEMA}", "utf8") + readFileSync("${OPERATION}", "utf8"));`,
    );
    return project;
  }
  const prepareWithoutPages = (project: string, script = "pretest"): string =>
    spawnSync(process.execPath, [join(project, "scripts/prepare.mjs"), "--no-pages"], {
      encoding: "utf8",
      env: { NODE_ENV: "production", npm_lifecycle_event: script }, // in production, PostgreSQL is not installed
    }).stderr;

  it.each([
    [SCHEMA, "goodbye\nbonjour\n"],
    [OPERATION, "bonjour\ngoodbye\n"],
    [TYPES, "bonjour\nbonjour\n"],
  ])("are generated again after a change of %s, without a build of the web app", (path, expected) => {
    const project = projectWithTypes();
    expect(prepareWithoutPages(project)).toContain("generating the types");
    expect(prepareWithoutPages(project)).toBe("");
    writeFileSync(join(project, path), "goodbye\n");
    prepareWithoutPages(project);
    expect(readFileSync(join(project, TYPES), "utf8")).toBe(expected);
    expect(existsSync(join(project, "dist/clients/web"))).toBe(false);
  });

  it("do not stop `npm run schema` if an operation already uses a new field", () => {
    const project = projectWithTypes();
    writeFileSync(join(project, "clients/web/generate.mjs"), `throw new Error("Cannot query field");`);
    expect(prepareWithoutPages(project, "schema")).toMatch(/^prepare: compiled 2 files in \d+ ms\n$/);
    expect(prepareWithoutPages(project)).toContain("Cannot query field");
  });

  it("are generated before the web app is built, and not needed to start it", () => {
    const project = projectWithTypes();
    expect(prepare(project).output).toMatch(/generating the types[^]*building the web app/);
    rmSync(join(project, TYPES));
    expect(prepare(project)).toEqual({ code: 0, output: "" });
    writeFileSync(join(project, SCHEMA), "goodbye\n");
    expect(prepare(project).output).toMatch(/generating the types[^]*building the web app/);
  });
});

describe("PostgreSQL for the embedded server", () => {
  /** Creates a folder for the PATH with Node, npm, and shell scripts with these names. */
  function searchPath(scripts: Record<string, string>): string {
    const folder = mkdtempSync(join(directory, "programs-"));
    mkdirSync(join(folder, "bin"));
    for (const program of ["node", "npm", "sh", "mkdir", "cp"])
      symlinkSync(execFileSync("which", [program], { encoding: "utf8" }).trim(), join(folder, "bin", program));
    for (const [name, script] of Object.entries(scripts))
      writeFileSync(join(folder, "bin", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return join(folder, "bin");
  }
  const providedFor = (project: string): string => realpathSync(join(project, "dist/postgresql"));
  const POSTGRES = { initdb: "", postgres: "echo 'postgres (PostgreSQL) 18.9'" };

  it("is the installed one, if its version is right", () => {
    const project = newProject();
    const PATH = searchPath(POSTGRES);
    expect(prepare(project, undefined, { PATH })).toMatchObject({ code: 0 });
    expect(providedFor(project)).toBe(dirname(PATH));
    expect(prepare(project, undefined, { PATH })).toEqual({ code: 0, output: "" });
  });

  it("comes from conda-forge otherwise, and is installed again if the folder was moved", () => {
    const project = newProject();
    const create = `[ "$1 $4" = "create --prefix" ] && mkdir -p "$5/bin" && cp "$0" "$5/bin/postgres"`;
    const PATH = searchPath({ ...POSTGRES, postgres: "echo 'postgres (PostgreSQL) 15.9'", mamba: create });
    expect(prepare(project, undefined, { PATH }).output).toContain("from conda-forge (mamba)");
    expect(providedFor(project)).toBe(join(project, "dist/postgresql-18"));
    renameSync(project, `${project}-moved`);
    expect(prepare(`${project}-moved`, undefined, { PATH }).output).toContain("from conda-forge (mamba)");
    expect(providedFor(`${project}-moved`)).toBe(join(`${project}-moved`, "dist/postgresql-18"));
  });

  it("comes from npm if there is no conda tool or if it fails", () => {
    const project = newProject();
    const PATH = searchPath({ conda: "echo no network >&2; exit 1" });
    const { code, output } = prepare(project, undefined, { ...process.env, DATABASE_URL: "", PATH });
    expect(output).toMatch(/conda could not install it: no network[^]*from npm/);
    expect(code).toBe(0);
    const version = execFileSync(join(project, "dist/postgresql/bin/postgres"), ["--version"], { encoding: "utf8" });
    expect(version).toContain("PostgreSQL) 18.");
  });
});

describe("a folder that the user cannot write", () => {
  const isRoot = process.getuid?.() === 0;
  const asRoot = isRoot ? it : it.skip;
  if (!isRoot) console.warn("prepare.test.ts: not root, so the tests with another user are SKIPPED");

  asRoot("is ready if everything is built", () => {
    const project = builtProject();
    const files = filesOf(project);
    expect(prepare(project, NOBODY)).toEqual({ code: 0, output: "" });
    expect(filesOf(project)).toEqual(files);
  });

  asRoot("names no npm script if it is an installed package without PostgreSQL", () => {
    const project = builtProject();
    for (const path of ["package-lock.json", "src", "clients", "ormconfig.ts"])
      rmSync(join(project, path), { recursive: true });
    expect(prepare(project, NOBODY, {})).toEqual({
      code: 1,
      output: expect.stringMatching(/must install PostgreSQL .* once as the owner of .*, or set DATABASE_URL\.\n$/),
    });
  });

  asRoot.each<[string, (project: string) => void, RegExp]>([
    [
      "a changed source",
      (project) => writeFileSync(join(project, SOURCE), "export {};"),
      /\(.*: the server\).*npm run b/,
    ],
    [
      "a changed web app",
      (project) => writeFileSync(join(project, PAGE), "ciao"),
      /\(.*: the web app\).*npm run build/,
    ],
    [
      "missing packages",
      (project) => rmSync(join(project, "node_modules"), { recursive: true }),
      /the packages.*cannot/,
    ],
    ["a missing dist/", (project) => rmSync(join(project, "dist"), { recursive: true }), /the server, the web app/],
    ["an unreadable source", (project) => chmodSync(join(project, SOURCE), 0o600), /cannot read .*greeting.ts.*chmod/],
  ])("is refused in one line because of %s", (_title, change, message) => {
    const project = builtProject();
    change(project);
    const { code, output } = prepare(project, NOBODY);
    expect(output.replace(/^prepare: installing .*\n/, "")).toMatch(message);
    expect(output).not.toContain("    at ");
    expect(code).toBe(1);
  });
});

describe("a start in production", () => {
  const PRODUCTION = { NODE_ENV: "production" };

  it("builds and installs nothing, and says what is outdated", () => {
    const project = builtProject();
    expect(prepare(project, undefined, PRODUCTION)).toEqual({ code: 0, output: "" });
    writeFileSync(join(project, PAGE), "ciao");
    const files = filesOf(project);
    expect(prepare(project, undefined, PRODUCTION)).toEqual({
      code: 1,
      output: expect.stringMatching(/outdated or missing: the web app\. In .*, run: npm run build\n$/),
    });
    expect(filesOf(project)).toEqual(files);
  });
});

describe("the scripts that npm runs by itself", () => {
  const { prepare: prepareScript, prepack } = JSON.parse(
    readFileSync(join(packageRoot(), "package.json"), "utf8"),
  ).scripts;

  function withScripts(project: string): string {
    const scripts = { prepare: prepareScript, prepack };
    const manifest = { name: "small", version: "1.0.0", type: "module", files: ["dist"], scripts };
    writeFileSync(join(project, "package.json"), JSON.stringify(manifest));
    return project;
  }

  /** Call this before npm installs anything. It would follow the link to the repository's compiler, and delete it. */
  function withoutPackages(project: string): string {
    rmSync(join(project, "node_modules"), { recursive: true });
    return project;
  }

  /** Returns everything that npm prints. The timeout only ends a deadlock, which Jest cannot interrupt here. */
  function npm(project: string, args: string[], env: object = {}): string {
    const { status, stdout, stderr } = spawnSync("npm", [...args, "--offline", "--no-audit"], {
      cwd: project,
      encoding: "utf8",
      env: { PATH: process.env["PATH"], HOME: process.env["HOME"], ...env },
      timeout: 120_000,
    });
    if (status !== 0) throw new Error(`npm ${args.join(" ")} failed:\n${stderr}`);
    return stdout + stderr;
  }

  it.each([
    ["ci", {}],
    ["ci --omit=dev", {}],
    ["install", { NODE_ENV: "production" }],
  ])("build nothing for npm %s with %j", (command, env) => {
    const project = withoutPackages(withScripts(newProject()));
    npm(project, command.split(" "), env);
    expect(existsSync(join(project, "dist"))).toBe(false);
  });

  it.each([{}, { NODE_ENV: "production" }])("build once and without PostgreSQL for npm pack with %j", (env) => {
    const output = npm(withScripts(newProject()), ["pack", "--dry-run"], env);
    expect(output.match(/^prepare: \w+/gm)).toEqual(["prepare: compiled", "prepare: building"]);
    expect(output).toContain(COMPILED);
    expect(output).not.toContain("PostgreSQL");
  });

  it.each(["--global=false", "--global"])("install missing packages once if npm %s links the folder", (option) => {
    const project = withoutPackages(withScripts(builtProject()));
    const user = mkdtempSync(join(directory, "user-"));
    const output = npm(user, ["install", option, "--prefix", user, "--foreground-scripts", project]);
    expect(output.match(/^prepare: \w+/gm)).toEqual(["prepare: installing"]);
  });
});

describe("other problems", () => {
  it("reports a file in the place of a folder", () => {
    const project = newProject();
    writeFileSync(join(project, "dist"), "");
    const { code, output } = prepare(project);
    expect(output).toMatch(/^prepare: .*\/dist.* a file is in the place of a folder.*\n$/);
    expect(code).toBe(1);
  });

  it.each([
    ["Node", "ENOSPC: no space left on device, write"],
    ["Node, for a quota", "EDQUOT: disk quota exceeded, write"],
    ["npm", "npm error code ENOSPC\nnpm error syscall write"],
    ["Vite", "Error: No space left on device (os error 28)\n    at build (file:///build.mjs:1:1)"],
  ])("reports a full disk in one sentence after an error of %s", (_program, text) => {
    const message = explainFailure(new Error(text), {
      root: "/srv/rotunda",
      outdated: ["the packages", "the web app"],
    });
    expect(message).toMatch(
      /the packages, the web app\), but the disk is full\. Free some space in \/srv\/rotunda, .*\.$/,
    );
  });
});
