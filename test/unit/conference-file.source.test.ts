import { describe, expect, it } from "@jest/globals";
import { readConferenceFile } from "../../src/domain/conference-import/file/conference-file.rules.js";
import { scanJson } from "../../src/domain/conference-import/file/json-source.rules.js";
import fc from "../support/fast-check.js";
import { EXAMPLE, exampleWith, problemsOf } from "./conference-file.example.js";

describe("the source of a conference file", () => {
  it.each([
    ['{\n  "a": 1,\n}', "line 3, column 1"],
    ['{\n  "a": tru\n}', "line 2, column 8"],
    ["", "line 1, column 1"],
    ['{"a": "b', "line 1, column 9"],
    ["{} {}", "line 1, column 4"],
    ["[".repeat(100_000), "line 1, column 65"],
  ])("is reported with line and column if it is not valid JSON: %#", (text, place) => {
    expect(problemsOf(text)).toEqual([{ pointer: "", message: expect.stringContaining(place), kind: "NOT_JSON" }]);
  });

  it("must be an object", () => {
    for (const text of ["[]", "null", "3", '"x"']) {
      expect(problemsOf(text)).toEqual([{ pointer: "", message: "This must be an object.", kind: "INVALID" }]);
    }
  });

  it("may start with a byte order mark", () => {
    expect(problemsOf(`\uFEFF${EXAMPLE}`)).toEqual([]);
  });

  it("must not contain a key twice", () => {
    const text = EXAMPLE.replace('"city":', '"city": "Ptuj", "city":');
    expect(problemsOf(text)).toEqual([
      { pointer: "/conference/city", message: "This key occurs twice.", kind: "REPEATED" },
    ]);
  });

  it("must not set a prototype", () => {
    const text = EXAMPLE.replace('"city":', '"__proto__": { "admin": true }, "city":');
    expect(problemsOf(text).map(({ pointer }) => pointer)).toEqual(["/conference/__proto__"]);
  });

  it("must not be too long", () => {
    expect(problemsOf(" ".repeat(16_000_001))).toHaveLength(1);
  });

  it("is accepted exactly if JSON.parse accepts it", async () => {
    const accepted = (text: string) => {
      try {
        JSON.parse(text);
        return true;
      } catch {
        return false;
      }
    };
    const piece = fc.constantFrom(
      ...'{}[],:"\\ \n\t0123456789-+.eEu',
      "true",
      "null",
      '"a"',
      "{}",
      '"a":',
      "\u0001",
      "\u00a0",
    );
    const text = fc.oneof(
      fc.array(piece).map((pieces) => pieces.join("")),
      fc.json(),
    );
    await fc.assert(
      fc.property(text, (one) => (scanJson(one).syntaxError === null) === accepted(one)),
      { numRuns: 600 },
    );
  });
});

describe("reading a conference file", () => {
  it("never throws for random changes to a valid file", async () => {
    const pointers = placesIn(JSON.parse(EXAMPLE));
    const value = fc.oneof(
      fc.constant(undefined),
      fc.constantFrom<unknown>(...pointers.map(([, found]) => found), null, -1, 1e999, "", "\ud800", [], {}, [null], {
        kind: 1,
      }),
      fc.jsonValue({ maxDepth: 2 }),
    );
    const change = fc.tuple(fc.constantFrom(...pointers.map(([pointer]) => pointer)), value);
    await fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 4 }), (changes) => {
        let text = EXAMPLE;
        try {
          text = exampleWith(...changes);
        } catch {
          // An earlier change removed the target of a later one. Read the unchanged file.
        }
        const reading = readConferenceFile(text);
        if (!reading.ok) expect(reading.problems.length).toBeGreaterThan(0);
      }),
      { numRuns: 300 },
    );
  });

  it("never throws for a truncated or spliced file", async () => {
    const at = fc.nat(EXAMPLE.length);
    await fc.assert(
      fc.property(at, at, fc.string(), (from, to, middle) => {
        const reading = readConferenceFile(EXAMPLE.slice(0, from) + middle + EXAMPLE.slice(to));
        return reading.ok || reading.problems.length > 0;
      }),
    );
  });
});

function placesIn(value: unknown, pointer = ""): [string, unknown][] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, one]: [string, unknown]) => [
    [`${pointer}/${key}`, one] as [string, unknown],
    ...placesIn(one, `${pointer}/${key}`),
  ]);
}
