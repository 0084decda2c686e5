// Covers: docs/reference/errors.md docs/api/procedures.md docs/api/integrators.md clients/examples/
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { buildSchema, type GraphQLUnionType } from "graphql";
import { problemOf, recoveryFor } from "../../clients/sdk/error-handling.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { CLOSE, CONNECTION_INTERVALS, CONNECTION_LIMITS } from "../../src/platform/http/limits.js";

const read = (path: string): string => readFileSync(join(packageRoot(), path), "utf8");
const GUIDE = read("docs/api/integrators.md");
const schema = buildSchema(read("schema/schema.graphql"));
const section = (title: string, page = GUIDE): string => {
  const [, text] = new RegExp(`^## ${title}\n([\\s\\S]*?)(?=^## |$(?![\\s\\S]))`, "m").exec(page)!;
  return text!;
};

describe("docs/api/integrators.md and procedures.md", () => {
  it("quotes each example of clients/examples/, which other tests run", () => {
    const unindented = (code: string): string => code.replace(/^ +/gm, "");
    const quotes = [...GUIDE.matchAll(/^(?:<!-- (\S+) -->\n\n)?```(?:ts|jsx?|python)\n([^]*?)^```$/gm)];
    for (const [, path, code] of quotes) expect(unindented(read(path!))).toContain(unindented(code!));
    const files = readdirSync(join(packageRoot(), "clients/examples")).filter((file) => /\.(ts|jsx?|py)$/.test(file));
    expect(files.filter((file) => !quotes.some(([, path]) => path === `clients/examples/${file}`))).toEqual([]);
  });

  it("names exactly the domain errors that castVote can return, which errors.md explains", () => {
    const union = schema.getType("CastVoteResult") as GraphQLUnionType;
    const types = union.getTypes().flatMap(({ name }) => (name === "CastVoteSuccess" ? [] : [name]));
    const codes = new Map(
      [...read("docs/reference/errors.md").matchAll(/^\| `(\w+)` \| (\w+) \|/gm)].map(([, c, t]) => [t!, c!]),
    );
    const [list] = section("Voting", read("docs/api/procedures.md")).split("\n\n");
    const named = [...list!.matchAll(/`([A-Z_]+)`/g)].map(([, c]) => c!);
    expect(named.length).toBeGreaterThan(8);
    expect(named).toEqual(types.map((type) => codes.get(type)!).sort());
  });

  it("gives the same advice after each end of a subscription as the SDK follows", () => {
    const rows = [
      ...section("Subscribe and resume")
        .split("\n### ")[0]!
        .matchAll(/^\| (.*?) \| .*? \| (.*?) \|$/gm),
    ].slice(2);
    const advice = {
      "retry|retry later": /again/,
      "retry much later": /half a minute/,
      reload: /load the round table again/i,
      "renew token": /refreshSession/,
    };
    const checked = rows.flatMap(([, ended, action]) => {
      const codes = [...ended!.matchAll(/`([A-Z_]{5,})`/g)].map(([, code]) => ({ errors: [coded(code!)] }));
      const closes = [...ended!.matchAll(/\b(1012|1013|1006|44\d\d)\b/g)].map(([, code]) => ({
        code: Number(code),
        reason: "",
      }));
      return [...codes, ...closes].map((cause) => [cause, recoveryFor(problemOf(cause)), action!] as const);
    });
    expect(checked.length).toBeGreaterThan(10);
    for (const [cause, recovery, action] of checked) {
      const [, expected] = Object.entries(advice).find(([names]) => names.split("|").includes(recovery)) ?? [];
      expect([cause, recovery, action]).toEqual([cause, recovery, expected ? expect.stringMatching(expected) : action]);
      if (recovery === "end") expect(["REVOKED", "NOT_FOUND"]).toContain(problemOf(cause).code);
    }
    for (const [code] of Object.values(CLOSE)) if (code !== 4400) expect(GUIDE).toContain(String(code));
  });

  it("states the limits of the server", () => {
    expect(section("Paging, limits and errors")).toContain("(../reference/limits.md)"); // limits.test.ts checks that page
    expect(GUIDE).toContain(`within ${CONNECTION_INTERVALS.initWait / 1_000} seconds`);
    expect(GUIDE).toContain(`up to ${CONNECTION_LIMITS.subscriptionsPerSocket} at a time`);
  });
});

const coded = (code: string): object => ({ message: "No.", extensions: { code } });
