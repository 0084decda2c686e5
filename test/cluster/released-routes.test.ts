// Covers: releases/
import { describe, expect } from "@jest/globals";
import { itForAll } from "../support/for-all.js";
import { readReleaseFile, RELEASES } from "../support/releases.js";
import { useServer } from "../support/server.js";

// Some routes need the web app and the playground, which `npm test` does not build.
describe("the routes of all releases", () => {
  const server = useServer({});
  const VALUES: Record<string, string> = { language: "fr", locale: "fr", secret: "s".repeat(32) };
  const routes = new Set(
    RELEASES.flatMap((version) => JSON.parse(readReleaseFile(version, "interface.json")).routes as string[]),
  );
  // These exist only with an identity provider. test/cluster/single-sign-on.test.ts sends requests to them.
  const served = [...routes].filter((route) => !route.startsWith("POST /single-sign-on/"));

  itForAll("have a handler", served, String, async (route) => {
    const [path, method = "GET"] = route.split(" ").reverse();
    const url = new URL(
      path!.replaceAll(/\{(\w+)\}/g, (_, name: string) => VALUES[name] ?? "x"),
      server.url,
    );
    const response = await fetch(url, { method });
    expect(response.status).toBeLessThan(500);
    expect(await response.text()).not.toContain('"message":"The API is at /graphql."');
  });
});
