// Covers: server/ clients/web/
import { describe, expect, it } from "@jest/globals";
import { waitForLine } from "../support/request-log.js";
import { openServer, useServer } from "../support/server.js";

describe("the web app", () => {
  const server = useServer({});
  const get = (path: string, headers: Record<string, string> = {}, method = "GET"): Promise<Response> =>
    fetch(new URL(path, server.url), { headers, method, redirect: "manual" });
  const languageOf = async (response: Response): Promise<string | undefined> =>
    /<html lang="(\w+)" dir="\w+">/.exec(await response.text())?.[1];

  it.each([
    ["ar-EG,ar;q=0.9,en;q=0.5", "ar"],
    ["de,fr;q=0.8,en;q=0.2", "fr"],
    ["es", "es"],
    ["de", "en"],
    ["", "en"],
  ])("is served at / in the language that the browser prefers: %j", async (wanted, language) => {
    expect(await languageOf(await get("/", { "accept-language": wanted }))).toBe(language);
  });

  it("is served at every path below a language, in that language and its direction", async () => {
    for (const language of ["ar", "en", "fr", "es"]) {
      const response = await get(`/${language}/table/018f0000-0000-7000-8000-000000000000`, {
        "accept-language": "fr",
      });
      const text = await response.text();
      expect(text).toContain(`<html lang="${language}" dir="${language === "ar" ? "rtl" : "ltr"}">`);
      expect(text).not.toMatch(/%[A-Z]+%/);
      expect(response.headers.get("cache-control")).toBe("no-cache");
    }
  });

  it("has no other paths and accepts no other methods", async () => {
    for (const path of ["/de", "/english", "/ENGLISH/x", "/web/", "/web/assets/nothing.js", "/web/../package.json"])
      expect([path, (await get(path)).status]).toEqual([path, 404]);
    expect((await get("/en", {}, "POST")).status).toBe(404);
    expect((await get("/en", {}, "HEAD")).status).toBe(200);
  });

  it("consists of compressed files that browsers may cache, under a policy that allows no other scripts", async () => {
    const page = await get("/en");
    const policy = page.headers.get("content-security-policy")!;
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self';");
    expect(policy).toContain("style-src 'self';");
    expect(policy).toContain("form-action 'none'");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(page.headers.get("referrer-policy")).toBe("no-referrer");
    const text = await page.text();
    // The page itself contains no script and no style, because the policy would block them.
    expect(text).not.toMatch(/<script(?![^>]*\bsrc=)|<style|\son\w+=|style="/);
    const assets = [...text.matchAll(/(?:src|href)="(\/web\/[^"]+)"/g)].map(([, path]) => path!);
    expect(assets.length).toBeGreaterThan(4);
    for (const path of assets) {
      const asset = await get(path, { "accept-encoding": "br" });
      expect([path, asset.status, asset.headers.get("cache-control")]).toEqual([
        path,
        200,
        "public, max-age=31536000, immutable",
      ]);
      expect([path, asset.headers.get("content-encoding")]).toEqual([path, "br"]);
      const etag = asset.headers.get("etag")!;
      expect((await get(path, { "accept-encoding": "br", "if-none-match": etag })).status).toBe(304);
    }
  });

  it.each([
    ["/fr/s3cret", "/{language}/*"],
    ["/web/assets/s3cret.js", "/web/*"],
  ])("appears in the request log and the metrics with the form of its path only: %s", async (path, route) => {
    const requestId = (await get(path)).headers.get("x-request-id");
    expect(await waitForLine(server, { msg: "request", requestId })).toMatchObject({ route });
    expect(server.logged.join()).not.toContain("s3cret");
    expect(await (await get("/metrics")).text()).not.toContain("s3cret");
  });

  it("is not served with WEB=off", async () => {
    const without = await openServer({ WEB: "off", PLAYGROUND: "off" });
    for (const path of ["/", "/en", "/web/assets/index.js"])
      expect([path, (await fetch(new URL(path, without.url))).status]).toEqual([path, 404]);
    await without.close();
  });
});
