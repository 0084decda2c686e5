// Covers: platform/http/sdk-archive.ts clients/sdk/
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, it } from "@jest/globals";
import { packageVersion } from "../../src/platform/package-root.js";
import { linksOf } from "../support/doc-links.js";
import { type TestServer, useServer } from "../support/server.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-sdk-from-server-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const PROGRAM = `import { signIn } from "rotunda-sdk/session";
  const session = await signIn({ url: process.argv[2], accessCode: "demo-delegate-zm" });
  console.log((await session.request("{ viewer { displayName } }")).viewer.displayName);
  session.close();`;

async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  const env = { ...process.env, NODE_OPTIONS: "" };
  return (await promisify(execFile)(program, args, { cwd, env })).stdout;
}

/** Installs the SDK in a new project, signs in with it, and returns the folder of the package. */
async function installAndUse(server: TestServer): Promise<string> {
  const project = mkdtempSync(join(folder, "project-"));
  writeFileSync(join(project, "package.json"), `{ "type": "module" }`);
  writeFileSync(join(project, "app.js"), PROGRAM);
  await run(
    project,
    "npm",
    "install",
    new URL("/sdk.tgz", server.url).href,
    "--no-audit",
    "--prefer-offline=false",
    "--prefix",
    project,
  );
  expect(await run(project, process.execPath, "app.js", server.url)).toContain("Zambia");
  return join(project, "node_modules/rotunda-sdk");
}

const schemaFilesIn = (sdk: string): string[] =>
  ["schema.graphql", "core.graphql", "schema.d.ts"].filter((file) => existsSync(join(sdk, file)));

describe("/sdk.tgz", () => {
  const server = useServer({ DEMO: "on" });
  const withoutSchema = useServer({ DEMO: "on", INTROSPECTION: "off", PLAYGROUND: "off" });

  it("is the SDK in the version of the server, with the schema and a README without dead links", async () => {
    const sdk = await installAndUse(server);
    expect(JSON.parse(readFileSync(join(sdk, "package.json"), "utf8")).version).toBe(packageVersion());
    expect(schemaFilesIn(sdk)).toHaveLength(3);
    const resolved = await run(sdk, process.execPath, "--print", 'require.resolve("rotunda-sdk/core.graphql")');
    expect(readFileSync(resolved.trim(), "utf8")).toBe(readFileSync("schema/core.graphql", "utf8"));
    expect(linksOf(sdk, "README.md")).toEqual([]);
  }, 60_000);

  it("works without introspection, but lacks the schema", async () => {
    const sdk = await installAndUse(withoutSchema);
    expect(schemaFilesIn(sdk)).toEqual([]);
    const types = readFileSync(join(sdk, "schema-types.js"), "utf8");
    expect(types).toContain('"Tally":{"keyFields":false,"merge":true}');
    expect(types).not.toMatch(/"fields"|openBallots/);
  }, 60_000);

  it("makes caches ask whether their copy is current", async () => {
    const get = ({ url }: TestServer, etag = ""): Promise<Response> =>
      fetch(new URL("/sdk.tgz", url), { method: "HEAD", headers: { "if-none-match": etag } });
    const { headers } = await get(server);
    expect(headers.get("cache-control")).toBe("no-cache");
    expect((await get(server, headers.get("etag")!)).status).toBe(304);
    expect((await get(withoutSchema, headers.get("etag")!)).status).toBe(200);
  });
});
