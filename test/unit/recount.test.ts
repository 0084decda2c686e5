import { describe, expect, it } from "@jest/globals";
import { isAdopted, votesNeeded } from "../../src/domain/ballot/majority.rules.js";
import { requiredPresence } from "../../src/domain/conference/rule-sets/quorum.rules.js";
import { STANDARD_MAJORITIES } from "../../src/domain/conference/rule-sets/rule-set.rules.js";
import { canonicalJson } from "../../src/platform/kernel/json.js";
import { canonical, digest } from "../../src/verification/recount/canonical.js";
import { adopts, definitionOf, fewestForQuorum, fewestThatAdopt } from "../../src/verification/recount/formulas.js";
import fc from "../support/fast-check.js";
import { anyMajority } from "../support/majorities.js";

const small = fc.integer({ min: 0, max: 40 });
const named = (name: string) => definitionOf(name, []);

describe("the formulas of the recount", () => {
  it.each([
    ["SIMPLE", 2, 1, 6, 2, true],
    ["SIMPLE", 2, 2, 6, 3, false],
    ["SIMPLE", 0, 0, 6, 1, false],
    ["TWO_THIRDS", 92, 50, 195, 95, false],
    ["TWO_THIRDS", 75, 24, 190, 66, true],
    ["ABSOLUTE_OF_MEMBERS", 95, 0, 190, 96, false],
    ["ABSOLUTE_OF_MEMBERS", 96, 94, 190, 96, true],
    ["TWO_THIRDS_OF_MEMBERS", 127, 0, 190, 127, true],
    ["TWO_THIRDS_OF_MEMBERS", 0, 0, 0, 1, false],
    ["UNANIMITY", 1, 0, 6, 1, true],
    ["UNANIMITY", 5, 1, 6, 6, false],
    ["CONSENSUS", 0, 0, 6, 1, false],
  ])("%s with %i for and %i against of %i members: %i needed", (majority, yes, no, members, needed, adopted) => {
    const counted = { yes, no, abstain: 0, members, present: members };
    expect(adopts(named(majority), counted)).toBe(adopted);
    expect(fewestThatAdopt(named(majority), counted)).toBe(needed);
  });

  it("agree with the ballot module on the definitions of the standard majorities", () => {
    for (const { name, numerator, denominator, base, strict } of STANDARD_MAJORITIES)
      expect(named(name)).toEqual({ name, numerator, denominator, base, strict });
  });

  it("agree with the ballot module on every majority that a rule set can define", async () => {
    await fc.assert(
      fc.property(anyMajority, small, small, small, small, small, (majority, yes, no, abstain, silent, absent) => {
        const present = yes + no + abstain + silent;
        const members = present + absent;
        const counts = { tally: { for: yes, against: no, abstain }, members, present };
        const counted = { yes, no, abstain, members, present };
        expect(fewestThatAdopt(majority, counted)).toBe(votesNeeded(majority, counts));
        expect(adopts(majority, counted)).toBe(isAdopted(majority, counts));
      }),
      { numRuns: 600 },
    );
  });

  it("agree with the ballot module on quorums for any fraction and number", async () => {
    await fc.assert(
      fc.property(small, fc.integer({ min: 1, max: 12 }), fc.integer({ min: 0, max: 12 }), fc.boolean(), (...given) => {
        const [base, denominator, part, strict] = given;
        const quorum = { numerator: Math.min(part, denominator), denominator, strict };
        expect(fewestForQuorum(quorum, base)).toBe(requiredPresence(quorum, base));
        expect(fewestForQuorum({ number: part }, base)).toBe(requiredPresence({ ...quorum, number: part }, base));
      }),
    );
  });

  it("reject an unknown majority", () => {
    expect(() => named("PLURALITY")).toThrow("no definition of the majority PLURALITY");
  });
});

describe("the canonical JSON of the recount", () => {
  it("sorts keys, contains no white space, and writes texts in NFC", () => {
    expect(canonical({ b: [1, true, null], a: "e\u0301\n“", "B c": { z: -1, y: "" } })).toBe(
      '{"B c":{"y":"","z":-1},"a":"é\\n“","b":[1,true,null]}',
    );
    expect(digest({})).toBe("44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a");
  });

  it("equals the canonical JSON of the server", async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ noUnicodeString: false }), (value) => {
        const given = JSON.parse(JSON.stringify(value).normalize("NFC")) as never;
        expect(canonical(given)).toBe(canonicalJson(given));
      }),
    );
  });
});
