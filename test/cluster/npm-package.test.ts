// Covers: package scripts/prepare scripts/rotunda.mjs
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { packageRoot, packageVersion } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { hintsOf, linksOf } from "../support/doc-links.js";
import { download } from "../support/files.js";
import { postTextFile, savedFile } from "../support/text-files.js";
import { volume } from "../support/quick.mjs";

const folder = mkdtempSync(join(tmpdir(), "rotunda-package-"));
chmodSync(folder, 0o755); // PostgreSQL does not run as root, and another user must be able to read its programs
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const QUIET_NPM = { npm_config_audit: "false", npm_config_fund: "false" };
const SEARCH_PATH = process.env["PATH"]!.split(":")
  .filter((path) => !path.endsWith("node_modules/.bin"))
  .join(":");
const servers: ChildProcess[] = [];

/**
 * Returns a new cache for npx, so that it installs everything again. It shares only the downloaded packages. Its name
 * needs quotes in a shell.
 */
function emptyNpxCache(): string {
  const cache = join(folder, "npm cache");
  mkdirSync(cache);
  symlinkSync(join(run("npm config get cache").trim(), "_cacache"), join(cache, "_cacache"));
  return cache;
}

/** Runs a program in a new folder, or in the root of the repository. Returns what it prints to stdout. */
function run(command: string, options: { readonly cwd?: string } = {}): string {
  const env = { ...process.env, NODE_OPTIONS: "", ...QUIET_NPM };
  return execFileSync("bash", ["-c", command], { cwd: options.cwd ?? folder, env, encoding: "utf8" });
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  server.close();
  return port;
}

/** Returns a git URL of the files in the repository, with the changes that are not committed yet. */
function newGitUrl(): string {
  const repository = join(folder, "rotunda.git");
  const git = `git --git-dir ${repository} --work-tree . -c user.name=Test -c user.email=test@example.org`;
  run(`git init --quiet --bare ${repository}`);
  run(`${git} add --all && ${git} commit --quiet --no-gpg-sign --message Test`, { cwd: packageRoot() });
  return `git+file://${repository}`;
}

/** A person's shell in an empty folder. It has nothing that npm has added to the environment of the tests. */
class Terminal {
  readonly cwd = mkdtempSync(join(folder, "empty-"));
  private readonly env: NodeJS.ProcessEnv;

  constructor(variables: NodeJS.ProcessEnv = {}) {
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^(npm_(?!config_)|npm_config_local_prefix$|INIT_CWD$|NODE_(ENV|OPTIONS)$|DATABASE_URL$)/.test(name),
    );
    this.env = { ...Object.fromEntries(inherited), PATH: SEARCH_PATH, ...QUIET_NPM, ...variables };
  }

  /** Runs a command to its end, and returns what it prints to stdout. The error of a failure contains stderr. */
  type(command: string): string {
    return execFileSync("bash", ["-c", command], { cwd: this.cwd, env: this.env, encoding: "utf8", stdio: "pipe" });
  }

  /** Runs a command that starts the demo on a free port, and waits for its banner. */
  async start(command: string): Promise<Demo> {
    const port = await freePort();
    const env = { ...this.env, PORT: String(port) };
    const server = spawn("bash", ["-c", command], { cwd: this.cwd, env, detached: true });
    servers.push(server);
    let output = "";
    for (const stream of [server.stdout, server.stderr]) stream.on("data", (text) => (output += String(text)));
    const closed = once(server, "close");
    await Promise.race([
      closed.then(() => Promise.reject(new Error(output))),
      new Promise<void>((ready) => server.stdout.on("data", () => output.includes("Stop with Ctrl-C") && ready())),
    ]);
    const stop = async (): Promise<string> => {
      process.kill(-server.pid!, "SIGINT"); // like Ctrl-C, which reaches npx and the server
      await closed;
      return output;
    };
    return { port, banner: output, walkthrough: /with the live events:\n +(.*)\n/.exec(output)![1]!, stop };
  }
}

interface Demo {
  readonly port: number;
  readonly banner: string;
  /** The command that the banner shows. */
  readonly walkthrough: string;
  /** Returns everything that the server has printed. */
  stop(): Promise<string>;
}

/** Types the banner's command as it stands, opens the file that the banner names, the web app, the SDK and the reference, and stops the demo. */
async function followBanner(terminal: Terminal, demo: Demo): Promise<void> {
  expect(terminal.type(demo.walkthrough)).toContain("ADOPTED");
  const [, codes] = /All codes, .*: (.*)\n/.exec(demo.banner)!;
  expect(readFileSync(resolve(terminal.cwd, codes!), "utf8")).toContain("demo-rehearsal-");
  expect((await fetch(`http://127.0.0.1:${demo.port}/`)).status).toBe(200);
  expect((await fetch(`http://127.0.0.1:${demo.port}/sdk.tgz`, { method: "HEAD" })).status).toBe(200);
  const [, manual] = /Manual +(\S+)/.exec(demo.banner)!;
  expect(await (await fetch(`${manual}using/take-part`)).text()).toContain('<img src="/docs/pictures/');
  expect(await (await fetch(`${manual}search?q=ballot`)).text()).toContain("<mark>ballot</mark>");
  const [, reference] = /Reference +(\S+)/.exec(demo.banner)!;
  expect(await (await fetch(reference!)).text()).toContain("Ballots and votes");
  expect(await demo.stop()).toContain("All confirmed changes are saved.");
}

describe("the npm package rotunda", () => {
  const archive = join(folder, `rotunda-${packageVersion()}.tgz`);
  /** With the PostgreSQL of the tests on the PATH, a package installs none. */
  const withPostgres = { PATH: `${realpathSync(join(packageRoot(), "dist/postgresql"))}/bin:${SEARCH_PATH}` };
  beforeAll(() => {
    run(`npm pack --silent --pack-destination ${folder}`, { cwd: packageRoot() });
  });
  afterAll(() => {
    for (const server of servers.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null))
      process.kill(-server.pid!, "SIGKILL"); // with its child processes
  });

  const fromGit = ["a git URL", newGitUrl] as const;
  const fromArchive = ["the archive", () => archive] as const;
  // npm makes an archive of a git URL and installs that, and the next test installs the archive with npx.
  it.each(volume({ full: [fromGit, fromArchive], quick: [fromGit] }))(
    "is installed from %s in an empty folder, starts the demo and plays the walkthrough",
    async (_title, source) => {
      const terminal = new Terminal(withPostgres);
      terminal.type(`npm install ${source()}`);
      const demo = await terminal.start("npx rotunda start");
      expect(demo.walkthrough).toBe(`npx rotunda walkthrough --url http://127.0.0.1:${demo.port}/graphql`);
      await followBanner(terminal, demo);
      const installed = join(terminal.cwd, "node_modules/rotunda");
      const named = readdirSync(installed, { recursive: true, encoding: "utf8" }).flatMap((file) => {
        if (/^(dist\/src\/.*\.js|\.env\.example)$/.test(file)) return hintsOf(installed, file);
        return /^(?!node_modules\/|dist\/).*\.md$/.test(file) ? linksOf(installed, file) : [];
      });
      expect(named).toEqual(expect.arrayContaining(["docs/using/take-part.md", ".env.example"]));
      expect(named.filter((path) => !existsSync(join(installed, path)))).toEqual([]);
    },
    600_000,
  );

  it("starts the demo in an empty folder with npx, plays the walkthrough, and stops cleanly", async () => {
    const terminal = new Terminal({ npm_config_cache: emptyNpxCache() });
    const demo = await terminal.start(`npx --yes ../${basename(archive)}`);
    const { port } = demo;
    expect(demo.walkthrough).not.toContain("npx rotunda"); // it would fetch a package from the registry
    expect(demo.banner).not.toContain("EBADENGINE");
    const query = `mutation { signIn(input: { accessCode: "demo-delegate-zm" }) { ... on SignInSuccess { accessToken } } }`;
    const headers = { "content-type": "application/json" };
    const response = await fetch(`http://127.0.0.1:${port}/graphql`, {
      method: "POST",
      headers,
      body: JSON.stringify({ query }),
    });
    const client = new Client(response.url, ((await response.json()) as any).data.signIn.accessToken);
    const { data } = await client.send("{ conferences(first: 1) { nodes { roundTables { id } } } }");
    for (const format of ["pdf", "docx", "csv"]) {
      const path = `/files/attendance/${data.conferences.nodes[0].roundTables[0].id}/ar.${format}`;
      expect([format, (await download(client, path, "HEAD")).status]).toEqual([format, 200]);
    }
    for (const name of ["resolution-ar.docx", "resolution-ar.pdf"])
      expect([name, (await postTextFile(client, savedFile(name))).status]).toEqual([name, 200]);
    await followBanner(terminal, demo);
    expect(readdirSync(terminal.cwd)).toEqual([".data"]);
  }, 600_000);

  it.each(["development", "production"])("says what to do if it was not built, in %s", (NODE_ENV) => {
    const terminal = new Terminal({ NODE_ENV });
    terminal.type(`tar -xzf ${archive} --exclude package/dist`); // what a git URL with --ignore-scripts leaves
    expect(() => terminal.type("node package/scripts/rotunda.mjs start")).toThrow(
      /without being built.*\/package, then .* --ignore-scripts=false\.\n$/,
    );
  });
});

describe("the npm package rotunda-sdk", () => {
  it("gives a project live updates, the schema and its types", () => {
    run("npm run pack:sdk --silent", { cwd: packageRoot() });
    const [archive] = readdirSync(packageRoot()).filter((file) => /^rotunda-sdk-[\d.]+\.tgz$/.test(file));
    const project = mkdtempSync(join(folder, "project-"));
    writeFileSync(join(project, "package.json"), `{ "type": "module" }`);
    run(`mv ${join(packageRoot(), archive!)} sdk.tgz && npm install ./sdk.tgz graphql-ws@6 graphql@16 ws@8`, {
      cwd: project,
    });
    expect(linksOf(join(project, "node_modules/rotunda-sdk"), "README.md")).toEqual([]);
    writeFileSync(
      join(project, "app.ts"),
      `import { createClient } from "graphql-ws";
      import { createLiveClient, overGraphqlWs } from "rotunda-sdk/graphql-ws";
      import { resume } from "rotunda-sdk";
      import { scalars } from "rotunda-sdk/schema-types";
      import { signIn } from "rotunda-sdk/session";
      import type { Ballot, CastVoteInput } from "rotunda-sdk/schema";
      export const vote = ({ id, mode }: Ballot): CastVoteInput => ({
        ballotId: id, choice: "FOR", expectedMode: mode, idempotencyKey: "1" });
      // @ts-expect-error There is no such choice.
      export const choice: CastVoteInput["choice"] = "PERHAPS";
      const session = await signIn({ url: "http://127.0.0.1:1/graphql", apiToken: "unused" });
      const token = await session.token();
      const sockets = createLiveClient(createClient, { url: "ws://127.0.0.1:1/graphql", token: () => null });
      const live = resume({ subscribe: overGraphqlWs(sockets), query: "subscription { a }", load: async () => null,
        onEvent: () => undefined });
      console.log(live.state, token, scalars.DateTime);
      live.stop();\n`,
    );
    const compiler = join(packageRoot(), "node_modules/.bin/tsc");
    run(`${compiler} --strict --module nodenext --target es2023 --skipLibCheck --noImplicitAny false app.ts`, {
      cwd: project,
    });
    expect(run("node app.js", { cwd: project })).toBe("connecting unused string\n");
    expect(run(`node -p "require.resolve('rotunda-sdk/schema.graphql')"`, { cwd: project })).toMatch(
      /schema\.graphql\n$/,
    );
  }, 600_000);
});
