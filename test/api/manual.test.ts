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
      for (const [, target] of body.matchAll(/<(?:a href|img src)="(?!https:|\/")([^"]+)"/g))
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
  expect(page).toContain('<main lang="en" dir="ltr"');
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

const partOf = (page: string, pattern: RegExp): string => pattern.exec(page)?.[0] ?? "";
const addressesIn = (html: string): string[] => [...html.matchAll(/href="([^"]+)"/g)].map(([, address]) => address!);
const sidebarOf = (page: string): string => partOf(page, /<nav [^>]*class="sidebar".*?<\/nav>/s);

describe("navigation", () => {
  it("has the groups of the first page in the sidebar, and each of its pages once", async () => {
    const page = await read("/docs/");
    const groups = [...sidebarOf(page).matchAll(/<summary[^>]*>(.*?)</g)].map(([, name]) => name);
    expect(groups).toEqual(readFileSync("docs/README.md", "utf8").match(/(?<=^## ).+/gm));
    const linked = addressesIn(partOf(page, /<div class="text">.*/s)).map((address) => address.split("#")[0]!);
    const pages = new Set(["/docs/", ...linked.filter((address) => /^\/docs\/(?!.*\.\w+$)/.test(address))]);
    expect(addressesIn(sidebarOf(page)).toSorted()).toEqual([...pages].toSorted());
  });

  it("leads through the pages in the order of the sidebar, which marks the current one", async () => {
    const order = addressesIn(sidebarOf(await read("/docs/")));
    for (const [index, address] of order.entries()) {
      const page = await read(address);
      const neighbour = (rel: string): string | undefined =>
        addressesIn(partOf(page, new RegExp(`<a rel="${rel}"[^>]*>`)))[0];
      expect(sidebarOf(page)).toContain(`<a href="${address}" aria-current="page">`);
      expect([address, neighbour("prev")]).toEqual([address, order[index - 1]]);
      if (address !== "/docs/decisions/") expect([address, neighbour("next")]).toEqual([address, order[index + 1]]);
    }
    expect(await read("/docs/decisions/0002-event-log")).toContain('rel="prev" href="/docs/decisions/0001-');
  });

  it("lists the sections of a page in its language", async () => {
    const page = await read("/docs/using/take-part?lang=ar");
    const headings = [...page.matchAll(/<h[23] id="(.*?)"/g)].map(([, anchor]) => `#${anchor}`);
    const contents = partOf(page, /<nav class="contents".*?<\/nav>/s);
    expect(addressesIn(contents)).toEqual(headings);
    expect(contents).toContain('<a href="#vote">التصويت</a>');
  });
});

describe("search", () => {
  const search = (q: string, lang = "en"): Promise<string> =>
    read(`/docs/search?${new URLSearchParams({ q, lang }).toString()}`);
  const resultsOf = (page: string): string => partOf(page, /<ol class="results">.*<\/ol>/s);

  it.each([
    ["webhook", "en", "/docs/api/webhooks#", /<mark>webhooks?</i],
    ["EMAIL", "en", "/docs/operating/e-mail#", /<mark>e-mail</i],
    ["webhooks", "fr", "/docs/api/webhooks?lang=fr#", /<mark>webhook</i],
    ["presidence", "fr", "/docs/using/take-part?lang=fr#", /<mark>présidence</i],
    ["votacion", "en", "/docs/using/take-part?lang=es#", /<mark>votación</i],
    ["تَصْوِيت", "ar", "/docs/using/take-part?lang=ar#vote", /<mark>التصويت</],
  ])("finds %s for a reader of %s, and marks it", async (query, language, address, mark) => {
    const results = resultsOf(await search(query, language));
    expect(results).toContain(`href="${address}`);
    expect(results).toMatch(mark);
  });

  it("shows at most 30 sections, each once, and links to their headings", async () => {
    const page = await search("vote");
    const addresses = addressesIn(resultsOf(page));
    expect(page).toContain("Shown here: 30");
    expect(new Set(addresses.map((address) => address.replace(/\?lang=../, ""))).size).toBe(30);
    for (const address of addresses) expect(await read(address)).toContain(` id="${address.split("#")[1]}"`);
  });

  it("looks for the subject of a question, and has an excerpt for each result", async () => {
    const results = resultsOf(await search("secret ballot"));
    expect(results).toContain('href="/docs/trust/secrecy#');
    expect(results).not.toContain("<p></p>");
    expect(resultsOf(await search("What is a secret ballot?"))).toBe(results);
  });

  it("says when it finds only something similar, nothing, or has no word to look for", async () => {
    for (const query of ["webhok", "webhook qqqzzz"])
      expect(await search(query)).toMatch(/These come closest.*href="\/docs\/api\/webhooks#/s);
    expect(await search("qqqzzz")).toContain("Nothing was found.");
    for (const path of ["search", "search?q=%00+*", "search?q=%"])
      expect(await read(`/docs/${path}`)).toContain("Type a word");
  });

  it("uses only the beginning of a long query, says so, and keeps all of it in the field", async () => {
    for (const query of [
      `${"q".repeat(200)} webhook`,
      `${Array.from({ length: 12 }, (_, index) => `qq${index}`).join(" ")} webhook`,
    ]) {
      const page = await search(query);
      expect(page).toMatch(/only its beginning was used.*Nothing was found/s);
      expect(page).toContain(`value="${query}"`);
    }
  });

  it("keeps the query and the excerpts as text", async () => {
    expect(await search('"><b>vote</b> &')).toContain('value="&#34;&#62;&#60;b&#62;vote&#60;/b&#62; &#38;"');
    const results = resultsOf(await search("authorization bearer"));
    expect(results).toContain("<mark>");
    expect(results.replace(/<\/?(ol|li|small|h2|a|p|mark)\b[^>]*>/g, "")).not.toMatch(/[<>"]/);
  });
});

describe("without the web app", () => {
  const bare = useServer({ WEB: "off", PLAYGROUND: "on" });

  it("has no link to it", async () => {
    expect(await read("/docs/")).toContain('<a href="/">Open the app</a>');
    expect(partOf(await read("/docs/", bare), /<header>.*<\/header>/s)).toMatch(/^(?!.*href="\/").*role="search"/s);
  });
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
