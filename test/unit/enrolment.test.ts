import { describe, expect, it } from "@jest/globals";
import { MOST_DELEGATES, planEnrolment } from "../../src/domain/accreditation/enrolment.rules.js";
import type { DelegationRoster, ListedRow } from "../../src/domain/accreditation/enrolment-rows.rules.js";
import { foldName } from "../../src/domain/accreditation/person-names.rules.js";
import fc from "../support/fast-check.js";

const member = (name: string, place: string) => ({
  delegateId: `d-${name}`,
  participationId: `p-${name}`,
  name,
  function: place,
});
const zambia: DelegationRoster = {
  id: "zm",
  country: "ZM",
  names: [],
  members: [
    member("Ada Banda", "HEAD"),
    member("José Phiri", "ADVISER"),
    member("Twin", "DELEGATE"),
    member("twin", "DELEGATE"),
  ],
  formerMembers: [{ participationId: "p-gone", name: "Ruth Gone" }],
};
const kenya: DelegationRoster = { id: "ke", country: "KE", names: [], members: [], formerMembers: [] };

const line = (country: string, name: string, place = "DELEGATE"): ListedRow => ({ country, name, function: place });
/** Returns "ACTION" or "field: message" for each row. */
const outcome = (...rows: ListedRow[]): string[] =>
  planEnrolment(rows, [zambia, kenya]).map(({ action, problem }) =>
    problem ? `${problem.field}: ${problem.message}` : action,
  );
const confirmed = (...cells: Parameters<typeof line>): ListedRow => ({ ...line(...cells), isNameConfirmed: true });
/** Returns the action for each name, in a delegation with these members. */
const actionsWith = (members: string[], ...names: string[]): string[] =>
  planEnrolment(
    names.map((name) => line("KE", name)),
    [{ ...kenya, members: members.map((name) => member(name, "DELEGATE")) }],
  ).map(({ action }) => action);

describe("a list of delegates", () => {
  it("adds new delegates, changes functions, and leaves other delegates unchanged", () => {
    expect(
      outcome(line("ZM", "New Person"), line("ZM", "José Phiri", "DELEGATE"), line("ZM", "Ada Banda", "HEAD")),
    ).toEqual(["ADD", "CHANGE_FUNCTION", "UNCHANGED"]);
  });

  it.each([" ada  banda ", "ADA BANDA", "Ada\u00a0Banda"])("recognises Ada Banda as %j", (name) => {
    expect(outcome(line("ZM", name, "HEAD"))).toEqual(["UNCHANGED"]);
  });

  it("compares names in any Unicode normalisation, and reports one that differs only in accents", () => {
    expect(outcome(line("ZM", "Jose\u0301 Phiri", "ADVISER"))).toEqual(["UNCHANGED"]);
    expect(outcome(line("ZM", "Jose Phiri", "ADVISER"))).toEqual([
      expect.stringContaining("The delegation has José Phiri."),
    ]);
    expect(foldName("  JOSE\u0301 ")).toBe("josé");
  });

  it.each([
    ["Awa N'Diaye", "Awa N’Diaye"],
    ["ليلى حداد", "\u200fليلى حداد"],
    ["أحمد عبد الله", "احمـد عبدالله"],
    ["Jean-Luc Koné", "Jean Luc Kone"],
    ["Ada Banda", "Banda, Ada"],
    ["BANDA Ada", "Ada Banda"],
  ])("reports %j and %j as one person, unless the second is confirmed", (one, other) => {
    expect(outcome(line("KE", one), line("KE", other))).toEqual([
      "ADD",
      "name: The list has this person in line 1 already.",
    ]);
    expect(outcome(line("KE", one), confirmed("KE", other))).toEqual(["ADD", "ADD"]);
    expect(actionsWith([one], other, one)).toEqual(["PROBLEM", "UNCHANGED"]);
    expect(actionsWith([one, other], other, one)).toEqual(["UNCHANGED", "UNCHANGED"]);
  });

  it("recognises a delegate with another apostrophe, but only once", () => {
    expect(actionsWith(["Awa N'Diaye"], "Awa N’Diaye", "Awa N`Diaye")).toEqual(["UNCHANGED", "PROBLEM"]);
  });

  it("tells Vietnamese names apart by their accents, unless one has none", () => {
    const names = ["Nguyễn Văn Hùng", "Nguyễn Văn Hưng", "Nguyen Van Hung"];
    expect(outcome(...names.map((name) => line("KE", name)))).toEqual([
      "ADD",
      "ADD",
      expect.stringContaining("line 1"),
    ]);
  });

  it("never adds the same name twice, even if it is confirmed", () => {
    expect(outcome(confirmed("ZM", "Ada Banda", "HEAD"))).toEqual(["UNCHANGED"]);
    expect(outcome(line("KE", "A B"), confirmed("KE", "a b"))[1]).toContain("line 1 already");
  });

  it("accepts names that only resemble each other or a placeholder", () => {
    const names = ["Ali Hassan", "Hassan Ali", "Na", "Li Na", "Nan", "王伟", "कमल", "कमला"];
    expect(outcome(...names.map((name) => line("KE", name)))).toEqual(names.map(() => "ADD"));
  });

  it.each(["#N/A", "#¡REF!", "-", "???", "0", "TBC", "(t.b.d.)", "n/a", "À confirmer", "غير محدد", "XXX", "Ji?í"])(
    "reports %j, unless it is confirmed",
    (name) => {
      expect(outcome(line("KE", name))).toEqual([expect.stringMatching(/^name: /)]);
      expect(outcome(confirmed("KE", name))).toEqual(["ADD"]);
    },
  );

  it.each(["zm", " ZMB", "zambia", "ZAMBIE"])("recognises %j as Zambia", (country) => {
    expect(planEnrolment([line(country, "X")], [zambia, kenya])[0]!.delegation).toBe(zambia);
  });

  it("recognises a former delegate who returns", () => {
    expect(planEnrolment([line("ZM", "ruth gone")], [zambia])[0]).toMatchObject({
      action: "ADD",
      former: { participationId: "p-gone" },
    });
  });

  it("does not match people of other delegations", () => {
    expect(outcome(line("KE", "Ada Banda"))).toEqual(["ADD"]);
  });

  it.each([
    ["a country without a delegation", [line("Atlantis", "X")], [/^country: No delegation/]],
    ["no name", [line("ZM", "  ")], [/^name: The text is empty/]],
    ["a name that is too long", [line("ZM", "x".repeat(201))], [/^name: The text is longer/]],
    [
      "a name that is too long once it is normalised",
      [line("ZM", "\u0958".repeat(101))],
      [/^name: The text is longer/],
    ],
    ["a control character", [line("ZM", "a\u0000b")], [/^name: .*control/]],
    ["a person twice", [line("KE", "A B"), line("ken", "a  b", "ADVISER")], [/^ADD$/, /^name: .*line 1 already/]],
    ["a name that two people have", [line("ZM", "Twin")], [/^name: Several/]],
    ["two heads", [line("KE", "A", "HEAD"), line("KE", "B", "HEAD")], [/^ADD$/, /^function: Line 1 names the head/]],
    ["a second head", [line("ZM", "B", "HEAD")], [/^function: Ada Banda heads/]],
    ["a current head with another function", [line("ZM", "Ada Banda")], [/^function: This is the head/]],
  ])("has a problem with %s", (_title, rows, expected) => {
    const found = outcome(...rows);
    expect(found).toHaveLength(expected.length);
    for (const [place, one] of found.entries()) expect(one).toMatch(expected[place]!);
  });

  it("replaces the head if the list contains the old and the new one, in any order", () => {
    const [old, inside] = [line("ZM", "Ada Banda", "ADVISER"), line("ZM", "José Phiri", "HEAD")];
    expect(outcome(old, inside)).toEqual(["CHANGE_FUNCTION", "CHANGE_FUNCTION"]);
    expect(outcome(inside, old)).toEqual(["CHANGE_FUNCTION", "CHANGE_FUNCTION"]);
    expect(outcome(line("ZM", "Brand New", "HEAD"), old)).toEqual(["ADD", "CHANGE_FUNCTION"]);
  });

  it("accepts delegates only up to the limit of a delegation", () => {
    const many = Array.from({ length: MOST_DELEGATES - 3 }, (_, place) => line("ZM", `Person ${place}`));
    const found = outcome(...many);
    expect(found.slice(0, -1).every((one) => one === "ADD")).toBe(true);
    expect(found.at(-1)).toMatch(/^country: A delegation has 50 delegates at most/);
  });

  it("has the same effect without its lines with problems, so that the others can be enrolled alone", async () => {
    const full = Array.from({ length: MOST_DELEGATES - 3 }, (_, place) => member(`Person ${place}`, "DELEGATE"));
    const rosters = [zambia, { ...kenya, members: [member("Eve", "HEAD"), member("Ben", "ADVISER"), ...full] }];
    const row = fc.record({
      country: fc.constantFrom("ZM", "KE", "Atlantis"),
      name: fc.constantFrom("Ada Banda", "José Phiri", "Twin", "Ruth Gone", "Eve", "Ben", "New", "Newer", "Newest", ""),
      function: fc.constantFrom("HEAD", "HEAD", "ALTERNATE", "ADVISER"),
    });
    await fc.assert(
      fc.property(fc.array(row, { maxLength: 8 }), (rows) => {
        const lines = rows.map((one, index) => ({ ...one, line: index + 1 }));
        const accepted = planEnrolment(lines, rosters).filter(({ problem }) => !problem);
        const alone = lines.filter((one) => accepted.some(({ number }) => number === one.line));
        expect(planEnrolment(alone, rosters)).toEqual(accepted);
      }),
      { numRuns: 400 },
    );
  });
});
