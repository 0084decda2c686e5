import { describe, expect, it } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import { useServer } from "../support/server.js";

const server = useServer();
const get = (path: string, { url } = server): Promise<Response> => fetch(new URL(path, url));
const read = async (path: string, from = server): Promise<string> => (await get(path, from)).text();

it("reaches every page from the first one, and has no link, anchor or picture that leads nowhere", async () => {
  const bodies = new Map<string, string>();
  const links = new Set(["/docs/"]);
  for (const link of links) {
    const [path, anchor] = link.split("#") as [string, string?];
    expect(path).toMatch(/^\/\w/);
    if (!bodies.has(path)) {
      const response = await get(path);
      expect([path, response.status]).toEqual([path, 200]);
      const body = await response.text();
      bodies.set(path, body);
      if (!response.headers.get("content-type")!.startsWith("text/html")) continue;
      for (const [, target] of body.matchAll(/<(?:a href|img src)="(?!https:)([^"]+)"/g))
        links.add(target!.startsWith("#") ? path + target : target!);
    }
    if (anchor) expect([link, bodies.get(path)!.includes(` id="${anchor}"`)]).toEqual([link, true]);
  }
  const pages = readdirSync("docs", { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".md"));
  const addresses = pages.map((file) => `/docs/${file.replace(/(README)?\.md$/, "").replace(".", "?lang=")}`);
  expect(addresses.filter((address) => !bodies.has(address))).toEqual([]);
}, 120_000);

it("has the pages that the schema names", async () => {
  const named = readFileSync("schema/schema.graphql", "utf8").match(/\S*\bdocs\/[\w/-]+/g)!;
  for (const path of named) expect([path, path[0], (await get(path)).status]).toEqual([path, "/", 200]);
});

it("shows English where there is no translation, says so, and keeps the reader's language in the links", async () => {
  const page = await read("/docs?lang=fr");
  expect(page).toContain("Cette page n’existe qu’en anglais.");
  expect(page).toContain('<main lang="en" dir="ltr">');
  expect(page).toContain('href="/docs/using/take-part?lang=fr"');
  expect(await read("/docs/?lang=de")).toBe(await read("/docs/README.md"));
});

it("allows no script, and serves no file to which no page links", async () => {
  const policy = (await get("/docs/")).headers.get("content-security-policy");
  expect(policy).toContain("default-src 'none'");
  expect(policy).not.toMatch(/script|unsafe/);
  for (const path of ["nothing", "%", "package/package.json", "..%2fpackage.json", "package/schema/schema.graphql"])
    expect([path, (await get(`/docs/${path}`)).status]).toEqual([path, 404]);
});

it("serves the core of the schema, and links to it", async () => {
  expect(readFileSync("schema/core.graphql", "utf8").replace(/^#.*\n\n/, "")).toBe(await read("/core.graphql"));
  expect(await read("/docs/")).toContain('<a href="/core.graphql">');
});

describe("without introspection and playground", () => {
  const closed = useServer({ INTROSPECTION: "off", PLAYGROUND: "off" });

  it("serves the manual, but does not link to the schema", async () => {
    expect(await read("/docs/api/integrators")).toContain('<a href="/schema.graphql">the schema</a> at');
    expect(await read("/docs/api/integrators", closed)).toContain("the schema at");
  });

  it("neither serves the core nor links to it", async () => {
    for (const path of ["/core.graphql", "/docs/package/schema/core.graphql"])
      expect([path, (await get(path, closed)).status]).toEqual([path, 404]);
    expect(await read("/docs/", closed)).not.toContain('href="/core.graphql"');
  });
});
