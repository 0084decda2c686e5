// Covers: clients/playground/
import { cpSync, existsSync, mkdtempSync, readdirSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { request, type IncomingHttpHeaders, type OutgoingHttpHeaders } from "node:http";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { loadPlayground } from "../../src/platform/http/playground.js";
import { eventually } from "../support/eventually.js";
import { type PlaygroundServer, startPlaygroundServer } from "../support/playground-server.js";

const HTML = { accept: "text/html,application/xhtml+xml,*/*;q=0.8" };

let directory: string;
let server: PlaygroundServer;
let script: string;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "rotunda-playground-"));
  cpSync("dist/clients/playground", directory, { recursive: true }); // some tests add files
  server = await startPlaygroundServer(directory);
  const page = await ask("/graphql", HTML);
  script = /src="(\/playground\/graphiql\.[^"]+)"/.exec(page.body.toString())![1]!;
}, 30_000);

afterAll(async () => {
  await server?.close();
  rmSync(directory, { recursive: true, force: true });
});

interface Response {
  status: number;
  headers: IncomingHttpHeaders;
  body: Buffer;
}

/** Sends the path unchanged. `fetch` and `URL` would remove `..`. */
function ask(path: string, headers: OutgoingHttpHeaders = {}, method = "GET"): Promise<Response> {
  return new Promise((resolve, reject) => {
    const outgoing = request(server.origin, { path, method, headers, agent: false }, (res) => {
      const chunks: Buffer[] = [];
      res.on("data", (chunk: Buffer) => chunks.push(chunk));
      res.on("end", () => resolve({ status: res.statusCode ?? 0, headers: res.headers, body: Buffer.concat(chunks) }));
    });
    outgoing.on("error", reject).end();
  });
}

describe("serving the playground", () => {
  it("serves browsers that open /graphql and leaves all other requests to the API", async () => {
    expect((await ask("/graphql", HTML)).status).toBe(200);
    expect((await ask("/graphql?utm=1", HTML)).status).toBe(200);
    for (const accept of ["*/*", "application/json", "application/json, text/html;q=0.5", "text/html;q=0", undefined])
      expect([accept, (await ask("/graphql", accept ? { accept } : {})).status]).toEqual([accept, 404]);
    expect((await ask("/graphql?query=%7Bhello%7D", HTML)).status).toBe(404);
    expect((await ask("/graphqlx", HTML)).status).toBe(404);
  });

  it("sends a Content-Security-Policy that forbids other origins and frames", async () => {
    const { headers, body } = await ask("/graphql", { ...HTML, host: "tables.example.org:8443" });
    const policy = String(headers["content-security-policy"]);
    expect(policy).toContain("default-src 'none'; script-src 'self'; worker-src 'self';");
    expect(policy).toContain("connect-src 'self' ws://tables.example.org:8443 wss://tables.example.org:8443;");
    expect(policy).toContain("frame-ancestors 'none'; base-uri 'none'; form-action 'none'");
    expect(policy).not.toContain("unsafe-eval");
    expect(headers).toMatchObject({
      "x-content-type-options": "nosniff",
      "x-frame-options": "DENY",
      "referrer-policy": "no-referrer",
      "cross-origin-opener-policy": "same-origin",
      "cache-control": "no-cache",
      vary: "accept, accept-encoding, accept-language",
    });
    expect(body.toString()).not.toMatch(/<script(?![^>]*src=)|\son\w+=|https?:/);
  });

  it("ignores a forged Host header in the Content-Security-Policy", async () => {
    const { headers } = await ask("/graphql", { ...HTML, host: "evil.example; script-src *" });
    expect(headers["content-security-policy"]).toContain("connect-src 'self';");
    expect(headers["content-security-policy"]).not.toContain("evil");
  });

  it("sends Brotli, gzip or the plain file, as the client accepts it", async () => {
    const plain = await ask(script);
    expect(plain.headers["content-encoding"]).toBeUndefined();
    expect(plain.body.length).toBe(Number(plain.headers["content-length"]));
    const br = await ask(script, { "accept-encoding": "gzip, deflate, br" });
    expect(br.headers["content-encoding"]).toBe("br");
    expect(brotliDecompressSync(br.body).equals(plain.body)).toBe(true);
    const gzip = await ask(script, { "accept-encoding": "gzip, br;q=0" });
    expect(gzip.headers["content-encoding"]).toBe("gzip");
    expect(gunzipSync(gzip.body).equals(plain.body)).toBe(true);
    expect(plain.headers["content-type"]).toBe("text/javascript");
  });

  it("reports whether the server has demo data, and false if the database is unavailable", async () => {
    const demo = async () => {
      const { headers, body } = await ask("/playground/demo");
      expect(headers["cache-control"]).toBe("no-store");
      return JSON.parse(body.toString()) as unknown;
    };
    expect(await demo()).toEqual({ demo: true });
    server.hasDemo = async () => false;
    expect(await demo()).toEqual({ demo: false });
    server.hasDemo = () => Promise.reject(new Error("The database is unavailable."));
    expect(await demo()).toEqual({ demo: false });
    expect((await ask("/playground/demo", HTML, "HEAD")).body.length).toBe(0);
  });

  it("lets browsers cache hashed files without limit, and responds with 304 if they are unchanged", async () => {
    const { headers } = await ask(script);
    expect(headers["cache-control"]).toBe("public, max-age=31536000, immutable");
    const again = await ask(script, { "if-none-match": headers.etag });
    expect([again.status, again.body.length]).toEqual([304, 0]);
  });

  it("responds to HEAD with the headers of GET and no body", async () => {
    for (const path of [script, "/graphql"]) {
      const [get, head] = [await ask(path, HTML), await ask(path, HTML, "HEAD")];
      expect(head.body.length).toBe(0);
      expect([head.status, head.headers["content-length"]]).toEqual([200, get.headers["content-length"]]);
    }
  });

  it.each([
    "/playground/.sources",
    "/playground/%",
    "/playground/%00.0123456789abcdef.js",
    `/playground/${"x".repeat(300)}.0123456789abcdef.js`,
    "/playground/index.html",
    "/playground/../package.json",
    "/playground/..%2fpackage.json",
    "/playground/%2e%2e/package.json",
    "/playground/../../../../../../etc/passwd",
    "/playground//etc/passwd",
    "/playground/",
    "/playground/__proto__",
    "/playground/constructor",
  ])("responds with 404 to %s", async (path) => {
    expect((await ask(path)).status).toBe(404);
  });

  it("ignores the Range header", async () => {
    const { body } = await ask("/graphql", HTML);
    for (const range of ["bytes=9-1", "bytes=-5", "bytes=0-0,5-", "bytes=1e99-", "nonsense"])
      expect(await ask("/graphql", { ...HTML, range })).toMatchObject({ status: 200, body });
  });

  it("serves a file that a new build has added, and lets nobody cache the 404 for a deleted one", async () => {
    const name = "new.0123456789abcdef.js";
    writeFileSync(join(directory, name), "new");
    expect((await ask(`/playground/${name}`)).body.toString()).toBe("new");
    rmSync(join(directory, name));
    expect(await ask(`/playground/${name}`)).toMatchObject({ status: 404, headers: { "cache-control": "no-store" } });
  });

  it("closes the connection if it finds a file but cannot open it", async () => {
    // Opening a Unix socket fails, like opening a file that was deleted a moment ago.
    const name = "a.0123456789abcdef.js";
    const unreadable = createServer();
    await new Promise<void>((resolve) => unreadable.listen(join(directory, name), resolve));
    await expect(ask(`/playground/${name}`).finally(() => unreadable.close())).rejects.toThrow("socket hang up");
    expect((await ask(script)).status).toBe(200);
  });

  (existsSync("/proc/self/fd") ? it : it.skip)("closes the files of a client that leaves", async () => {
    const name = "large.0123456789abcdef.js";
    writeFileSync(join(directory, name), Buffer.alloc(32 * 1024 * 1024)); // more than the kernel buffers
    const isLargeFile = (descriptor: string): boolean => {
      try {
        return readlinkSync(`/proc/self/fd/${descriptor}`).endsWith(name);
      } catch {
        return false; // closed meanwhile
      }
    };
    const openFiles = (): number => readdirSync("/proc/self/fd").filter(isLargeFile).length;
    const connection = connect(Number(new URL(server.origin).port), "127.0.0.1");
    connection.write(`GET /playground/${name} HTTP/1.1\r\nHost: x\r\n\r\n`.repeat(2));
    await eventually(() => openFiles() === 2);
    connection.destroy();
    await eventually(() => openFiles() === 0);
  });

  it("does not handle other methods", async () => {
    expect((await ask(script, HTML, "PUT")).status).toBe(404);
    expect((await ask("/graphql", HTML, "OPTIONS")).status).toBe(404);
  });

  it("is disabled if it was not built", () => {
    expect(loadPlayground(join(directory, "nowhere"), async () => true)).toBeNull();
  });
});
