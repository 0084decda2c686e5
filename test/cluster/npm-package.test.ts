import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { download } from "../support/files.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-package-"));
chmodSync(folder, 0o755); // PostgreSQL does not run as root, and another user must be able to read its programs
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Returns a new cache for npx, so that it installs everything again. It shares only the downloaded packages. */
function emptyNpxCache(): string {
  const cache = join(folder, "npm");
  mkdirSync(cache);
  symlinkSync(join(run("npm config get cache").trim(), "_cacache"), join(cache, "_cacache"));
  return cache;
}

/** Runs a program in a new folder, or in the root of the repository. Returns what it prints to stdout. */
function run(command: string, options: { readonly cwd?: string } = {}): string {
  const env = { ...process.env, NODE_OPTIONS: "", npm_config_audit: "false", npm_config_fund: "false" };
  return execFileSync("bash", ["-c", command], { cwd: options.cwd ?? folder, env, encoding: "utf8" });
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  server.close();
  return port;
}

describe("the npm package rotunda", () => {
  let server: ChildProcess | undefined;
  beforeAll(() => {
    run(`npm pack --silent --pack-destination ${folder}`, { cwd: packageRoot() });
  });
  afterAll(() => {
    const isRunning = server?.exitCode === null && server.signalCode === null;
    if (isRunning) process.kill(-server!.pid!, "SIGKILL"); // with its child processes
  });

  it("starts the demo in an empty folder with npx, and stops it cleanly", async () => {
    const [archive] = readdirSync(folder).filter((file) => /^rotunda-[\d.]+\.tgz$/.test(file));
    const empty = mkdtempSync(join(folder, "empty-"));
    const port = await freePort();
    const env = {
      ...process.env,
      NODE_OPTIONS: "",
      PORT: String(port),
      DATABASE_URL: "",
      npm_config_cache: emptyNpxCache(),
    };
    server = spawn("npx", ["--yes", `../${archive!}`], { cwd: empty, env, detached: true });
    let output = "";
    for (const stream of [server.stdout!, server.stderr!]) stream.on("data", (text) => (output += String(text)));
    const exited = once(server, "exit");
    await Promise.race([
      exited.then(() => Promise.reject(new Error(output))),
      new Promise<void>((resolve) => {
        server!.stdout!.on("data", () => output.includes("Stop with Ctrl-C") && resolve());
      }),
    ]);
    expect(output).toContain("rotunda walkthrough");
    expect(output).not.toContain("EBADENGINE");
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
    expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(200);
    expect(readdirSync(empty)).toEqual([".data"]);

    process.kill(-server.pid!, "SIGINT"); // like Ctrl-C, which reaches npx and the server
    await exited;
    expect(output).toContain("All confirmed changes are saved.");
  }, 600_000);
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
    writeFileSync(
      join(project, "app.ts"),
      `import { createClient } from "graphql-ws";
      import { WebSocket } from "ws";
      import { createLiveClient, overGraphqlWs } from "rotunda-sdk/graphql-ws";
      import { resume } from "rotunda-sdk";
      import type { Ballot, CastVoteInput } from "rotunda-sdk/schema";
      export const vote = ({ id, mode }: Ballot): CastVoteInput => ({
        ballotId: id, choice: "FOR", expectedMode: mode, idempotencyKey: "1" });
      // @ts-expect-error There is no such choice.
      export const choice: CastVoteInput["choice"] = "PERHAPS";
      const sockets = createLiveClient(createClient, { url: "ws://127.0.0.1:1/graphql", token: () => null, webSocketImpl: WebSocket });
      const live = resume({ subscribe: overGraphqlWs(sockets), query: "subscription { a }", load: async () => null,
        onEvent: () => undefined });
      console.log(live.state);
      live.stop();\n`,
    );
    const compiler = join(packageRoot(), "node_modules/.bin/tsc");
    run(`${compiler} --strict --module nodenext --target es2023 --skipLibCheck --noImplicitAny false app.ts`, {
      cwd: project,
    });
    expect(run("node app.js", { cwd: project })).toBe("connecting\n");
    expect(run(`node -p "require.resolve('rotunda-sdk/schema.graphql')"`, { cwd: project })).toMatch(
      /schema\.graphql\n$/,
    );
  }, 600_000);
});
