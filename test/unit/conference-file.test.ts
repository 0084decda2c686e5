import { describe, expect, it } from "@jest/globals";
import { GENERIC_RULE_SET, seatedDelegations } from "../../src/domain/conference-import/file/conference-file.rules.js";
import { readFileText } from "../../src/domain/conference-import/file/read-file-text.rules.js";
import { ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { type Change, EXAMPLE, exampleWith, fileOf, pointersOf, problemsOf } from "./conference-file.example.js";

const table = (ref: string, code: string, more: object) => ({ ref, code, title: ref, seats: [], agenda: [], ...more });
const delegation = (ref: string, more: object) => ({ ref, delegates: [], ...more });
const GAUGES = "/roundTables/2/agenda/1/recommendations/0";

const THREE_FIFTHS = {
  name: "THREE_FIFTHS",
  numerator: 3,
  denominator: 5,
  strict: false,
  base: "CAST",
  citation: "12",
};

/** A sitting of the second round table, which has no time of its own. */
const planned = (more: object) => ({
  roundTable: "downstream",
  room: "A",
  startsAt: "2027-05-12T09:00:00+02:00",
  endsAt: "2027-05-12T10:00:00+02:00",
  ...more,
});

const amendment = (more: object) => ({ proposedBy: "at", paragraph: 2, text: "Recommends nothing.", ...more });
/** A recommendation in English with one amendment. */
const amended = (en: string, more: object) => ({
  title: "A text",
  texts: { en },
  proposedBy: "hu",
  amendments: [amendment(more)],
});

/** The consultation of the example, closed, with an answer and a theme. */
const consulted = (more: object) => ({
  title: "Before the meeting",
  state: "CLOSED",
  closesAt: "2027-03-31T18:00:00+02:00",
  questions: [
    { kind: "TEXT", text: { en: "What do you expect?" } },
    { kind: "CHOICE", text: { en: "How often?" }, options: [{ en: "Yearly" }, { en: "Monthly" }] },
  ],
  answers: [{ delegation: "hu", parts: [{ question: 2, choices: [2] }] }],
  themes: [{ title: "Training", delegations: ["hu"] }],
  ...more,
});
const answered = (part: object, delegation = "hu") =>
  ["/consultations/0", consulted({ themes: [], answers: [{ delegation, parts: [part] }] })] as const;
const PARTS = "/consultations/0/answers/0/parts/0";

/** A rule, a change that violates it, and the pointer at which it is reported (default: the pointer of the change). */
// prettier-ignore
const INVALID_CHANGES: [string, Change, string?][] = [
  ["has the correct format name", ["/format", "rotunda-conference/2"]],
  ["has a series", ["/series", undefined]],
  ["has a series code that is valid in symbols", ["/series/code", "R/V"]],
  ["has no unknown keys at the top level", ["/colour", "blue"]],
  ["has no unknown keys in nested objects", ["/delegations/0/delegates/0/e-mail~address", "a"], "/delegations/0/delegates/0/e-mail~0address"],
  ["has a whole number as conference number", ["/conference/number", 3.5]],
  ["has a conference number of at least 1", ["/conference/number", 0]],
  ["has valid dates", ["/conference/startsOn", "2027-02-29"]],
  ["ends after it starts", ["/conference/endsOn", "2027-05-10"]],
  ["has an IANA time zone", ["/conference/timeZone", "Lyon"]],
  ["has a working language", ["/conference/workingLanguages", []]],
  ["uses only supported working languages", ["/conference/workingLanguages/0", "de"]],
  ["lists a working language once", ["/conference/workingLanguages/-", "fr"], "/conference/workingLanguages/2"],
  ["has valid attendance numbers", ["/conference/attendance", { officials: -1, countries: 2 }], "/conference/attendance/officials"],
  ["has titles that are not empty", ["/conference/title", "  "]],
  ["has titles on one line", ["/conference/title", "a\nb"]],
  ["has visible titles", ["/conference/title", "\u200b"]],
  ["has titles of a maximum length", ["/conference/title", "x".repeat(301)]],
  ["has no NUL in a text", [`${GAUGES}/texts/en`, "a\u0000b"]],
  ["has no C1 control character in a text", [`${GAUGES}/texts/en`, "a\u0086b"]],
  ["is well-formed Unicode", [`${GAUGES}/texts/en`, "a\ud800b"]],
  ["has no bidirectional overrides", ["/delegations/0/delegates/0/name", "a\u202eb"]],
  ["has texts of a maximum length", [`${GAUGES}/texts/en`, "x".repeat(300_001)]],
  ["needs rules for plenaries", ["/ruleSet/bodies/PLENARY", undefined]],
  ["has a quorum that can be reached", ["/ruleSet/quorum/numerator", 4], "/ruleSet/quorum"],
  ["has a strict quorum that is lower than all members", ["/ruleSet/quorum", { numerator: 1, denominator: 1, strict: true }]],
  ["allows its default mode", ["/ruleSet/bodies/PLENARY/modes", ["SECRET"]], "/ruleSet/bodies/PLENARY/mode"],
  ["allows its default majority", ["/ruleSet/bodies/PLENARY/majorities", ["SIMPLE"]], "/ruleSet/bodies/PLENARY/majority"],
  ["allows a mode once", ["/ruleSet/bodies/PLENARY/modes/-", "SECRET"], "/ruleSet/bodies/PLENARY/modes/3"],
  ["has a majority other than consensus for votes", ["/ruleSet/bodies/REGIONAL/mode", "RECORDED"], "/ruleSet/bodies/REGIONAL/majority"],
  ["has a quorum that is a fraction or a number, not both", ["/ruleSet/quorum/number", 4], "/ruleSet/quorum"],
  ["has a complete fraction as its quorum", ["/ruleSet/quorum/strict", undefined], "/ruleSet/quorum"],
  ["defines the majorities that it allows", ["/ruleSet/bodies/PLENARY/majorities/-", "THREE_FIFTHS"], "/ruleSet/bodies/PLENARY/majorities/2"],
  ["defines majorities that can be reached", ["/ruleSet/majorities", [{ ...THREE_FIFTHS, numerator: 6 }]], "/ruleSet/majorities/0"],
  ["does not redefine a standard majority", ["/ruleSet/majorities", [{ ...THREE_FIFTHS, name: "SIMPLE" }]], "/ruleSet/majorities/0/name"],
  ["defines each majority once", ["/ruleSet/majorities", [THREE_FIFTHS, THREE_FIFTHS]], "/ruleSet/majorities/1/name"],
  ["cites the source of its majorities", ["/ruleSet/majorities", [{ ...THREE_FIFTHS, citation: undefined }]], "/ruleSet/majorities/0/citation"],
  ["uses an existing rule set", ["/ruleSet", "NO-SUCH-RULES"]],
  ["has rules for every kind of round table", ["/roundTables/-", table("d", "DG", { kind: "DRAFTING_GROUP" })], "/roundTables/3/kind"],
  ["has region codes in upper case", ["/regions/-", { code: "up", names: { en: "Up", fr: "Haut" } }], "/regions/2/code"],
  ["contains each region once", ["/regions/-", { code: "UPSTREAM", names: { en: "Up", fr: "Haut" } }], "/regions/2/code"],
  ["has region names in every working language", ["/regions/1/names/fr", undefined]],
  ["has refs in lower case", ["/delegations/-", delegation("X", { country: "FR", region: "UPSTREAM" })], "/delegations/6/ref"],
  ["uses a delegation's ref once", ["/delegations/-", delegation("at", { country: "FR", region: "UPSTREAM" })], "/delegations/6/ref"],
  ["uses a person's ref once", ["/staff/0/ref", "at-head"]],
  ["uses valid country codes", ["/delegations/3/country", "XX"]],
  ["contains each country once", ["/delegations/3/country", "AT"]],
  ["contains each organisation once", ["/delegations/-", delegation("x", { organisation: "league of anglers", kind: "OBSERVER" })], "/delegations/6/organisation"],
  ["has a country or an organisation", ["/delegations/3/country", undefined], "/delegations/3"],
  ["does not have both a country and an organisation", ["/delegations/3/organisation", "Danube Club"]],
  ["names countries in existing languages", ["/delegations/0/names", { de: "Österreich" }], "/delegations/0/names/de"],
  ["has no empty name of a country", ["/delegations/0/names", { en: " " }], "/delegations/0/names/en"],
  ["has several names only for countries", ["/delegations/5/names", { en: "League" }]],
  ["uses valid kinds of delegations", ["/delegations/5/kind", "GUEST"], "/delegations/5/kind"],
  ["uses existing regions for delegations", ["/delegations/-", delegation("x", { country: "FR", region: "ESTUARY" })], "/delegations/6/region"],
  ["has a region for each member if there are regional round tables", ["/delegations/-", delegation("x", { country: "FR" })], "/delegations/6/region"],
  ["uses valid states of credentials", ["/delegations/0/credentials", "LOST"]],
  ["has one head per delegation", ["/delegations/0/delegates/1/function", "HEAD"]],
  ["lists a delegate's language once", ["/delegations/0/delegates/0/languages/-", "en"], "/delegations/0/delegates/0/languages/1"],
  ["has at most 50 delegates", ["/delegations/0/delegates", Array(51).fill({ name: "A", function: "ADVISER" })]],
  ["uses valid staff roles", ["/staff/0/roles/0/role", "BOSS"]],
  ["assigns each facilitator to a round table", ["/staff/1/roles/0/roundTable", undefined]],
  ["does not assign the secretariat to a round table", ["/staff/0/roles/0/roundTable", "plenary"]],
  ["does not assign a credentials officer to a round table", ["/staff/0/roles/-", { role: "CREDENTIALS_OFFICER", roundTable: "plenary" }], "/staff/0/roles/1/roundTable"],
  ["uses existing round tables for roles", ["/staff/1/roles/0/roundTable", "attic"]],
  ["contains each role of a person once", ["/staff/1/roles/-", { role: "OBSERVER", roundTable: "upstream" }], "/staff/1/roles/2"],
  ["has one facilitator per round table", ["/staff/0/roles/-", { role: "FACILITATOR", roundTable: "plenary" }], "/staff/1/roles/0/roundTable"],
  ["uses each round table's ref once", ["/roundTables/1/ref", "upstream"]],
  ["has round table codes that are valid in symbols", ["/roundTables/0/code", "U"]],
  ["uses each round table's code once", ["/roundTables/0/code", "DOWN"], "/roundTables/1/code"],
  ["has one plenary", ["/roundTables/-", table("x", "XX", { kind: "PLENARY" })], "/roundTables/3/kind"],
  ["has a region for each regional round table", ["/roundTables/1/region", undefined]],
  ["has no region for other round tables", ["/roundTables/2/region", "UPSTREAM"]],
  ["has one round table per region", ["/roundTables/-", table("x", "XX", { kind: "REGIONAL", region: "UPSTREAM" })], "/roundTables/3/region"],
  ["uses existing regions for round tables", ["/roundTables/-", table("x", "XX", { kind: "REGIONAL", region: "ESTUARY" })], "/roundTables/3/region"],
  ["has times with a UTC offset", ["/roundTables/0/startsAt", "2027-05-11T09:00:00"]],
  ["has sittings during the conference", ["/roundTables/0/startsAt", "2027-05-13T09:00:00+02:00"]],
  ["compares sittings with the conference days in its time zone", ["/roundTables/2/startsAt", "2027-05-12T23:00:00Z"]],
  ["uses a sitting's ref once", ["/sittings", [planned({ ref: "a" }), planned({ ref: "a", roundTable: undefined, title: "A talk", room: "B" })]], "/sittings/1/ref"],
  ["has sittings of existing round tables", ["/sittings", [planned({ roundTable: "attic" })]], "/sittings/0/roundTable"],
  ["has only meetings of round tables", ["/sittings", [planned({ kind: "BREAK" })]], "/sittings/0/kind"],
  ["has a title for a sitting without a round table", ["/sittings", [planned({ roundTable: undefined })]], "/sittings/0/title"],
  ["has sittings on days of the conference", ["/sittings", [planned({ startsAt: "2027-05-14T09:00:00+02:00", endsAt: undefined })]], "/sittings/0/startsAt"],
  ["has sittings that end after they start", ["/sittings", [planned({ endsAt: "2027-05-12T09:00:00+02:00" })]], "/sittings/0/endsAt"],
  ["has one sitting in a meeting room at a time", ["/sittings", [planned({}), planned({ roundTable: undefined, title: "Lunch" })]], "/sittings/1/room"],
  ["has one sitting of a round table at a time", ["/sittings", [planned({}), planned({ room: "B" })]], "/sittings/1/roundTable"],
  ["has translated titles of sittings in working languages only", ["/sittings", [planned({ titles: { es: "Cierre" } })]], "/sittings/0/titles/es"],
  ["has the time of a round table in one place", ["/sittings", [planned({ roundTable: "plenary" })]], "/roundTables/2/startsAt"],
  ["plans agenda items for existing sittings", ["/roundTables/0/agenda/0/sitting", "closing"]],
  ["has seats for a region, for all or for a list", ["/roundTables/0/seats", "SOME"]],
  ["has no other value for seats", ["/roundTables/0/seats", 7]],
  ["uses REGION seats only at regional round tables", ["/roundTables/2/seats", "REGION"]],
  ["does not use ALL seats at regional round tables", ["/roundTables/0/seats", "ALL"]],
  ["has seats only for existing delegations", ["/roundTables/1/seats/-", "fr"], "/roundTables/1/seats/3"],
  ["has one seat per delegation", ["/roundTables/1/seats/-", "hu"], "/roundTables/1/seats/3"],
  ["has seats that are refs", ["/roundTables/1/seats/-", 4], "/roundTables/1/seats/3"],
  ["has seats for delegations only in their own region", ["/roundTables/0/seats", ["hu"]], "/roundTables/0/seats/0"],
  ["uses an agenda item's ref once", ["/roundTables/2/agenda/0/ref", "thaw"]],
  ["uses valid kinds of agenda items", ["/roundTables/2/agenda/0/kind", "LUNCH"]],
  ["has agenda items of at least one minute", ["/roundTables/2/agenda/1/minutes", 0]],
  ["has at most 100 agenda items per round table", ["/roundTables/1/agenda", Array(101).fill({ title: "A", kind: "DISCUSSION" })]],
  ["has translated titles in working languages only", ["/roundTables/1/titles", { es: "Aguas abajo" }], "/roundTables/1/titles/es"],
  ["has translated titles of agenda items in working languages only", ["/roundTables/0/agenda/0/titles/es", "Deshielo"]],
  ["has abstracts of presentations in working languages only", ["/roundTables/0/agenda/0/presentation", { form: "PANEL", abstract: { es: "Deshielo" } }], "/roundTables/0/agenda/0/presentation/abstract/es"],
  ["has abstracts in at least one language", ["/roundTables/0/agenda/0/presentation", { form: "PANEL", abstract: {} }], "/roundTables/0/agenda/0/presentation/abstract"],
  ["has speakers with either a ref or a name", ["/roundTables/0/agenda/0/presentation", { form: "PANEL", speakers: [{ office: "Guest" }] }], "/roundTables/0/agenda/0/presentation/speakers/0"],
  ["has speakers whose refs exist", ["/roundTables/0/agenda/0/presentation", { form: "PANEL", speakers: [{ ref: "nobody" }] }], "/roundTables/0/agenda/0/presentation/speakers/0/ref"],
  ["has each speaker once", ["/roundTables/0/agenda/0/presentation", { form: "PANEL", speakers: [{ ref: "chair" }, { ref: "chair" }] }], "/roundTables/0/agenda/0/presentation/speakers/1/ref"],
  ["has a text for a recommendation", [`${GAUGES}/texts`, {}]],
  ["has texts only in existing languages", [`${GAUGES}/texts`, { "": 0 }], `${GAUGES}/texts/`],
  ["has texts in working languages only", [`${GAUGES}/texts/es`, "La Reunión,\n\nRecomienda esto."]],
  ["has translated titles of texts in working languages only", [`${GAUGES}/titles`, { es: "Una escala" }], `${GAUGES}/titles/es`],
  ["has amendments to existing paragraphs", [`${GAUGES}/amendments`, [amendment({ paragraph: 3 })]], `${GAUGES}/amendments/0/paragraph`],
  ["has amendments to a single paragraph", [`${GAUGES}/amendments`, [amendment({ text: "One.\n\nTwo." })]], `${GAUGES}/amendments/0/text`],
  ["has amendments that change words", [`${GAUGES}/amendments`, [amendment({ paragraph: 1, text: "The Meeting," })]], `${GAUGES}/amendments/0/text`],
  ["has amendments by existing delegations", [`${GAUGES}/amendments`, [amendment({ proposedBy: "fr" })]], `${GAUGES}/amendments/0/proposedBy`],
  ["has amendments that change more than an apostrophe", [GAUGES, amended("It’s open.", { paragraph: 1, text: "It's open." })], `${GAUGES}/amendments/0/text`],
  ["has no amendments to a text with too many paragraphs", [GAUGES, amended("One.\n\n".repeat(1_001), { paragraph: 200 })], `${GAUGES}/amendments/0`],
  ["has amendments of limited length", [`${GAUGES}/amendments`, Array.from({ length: 6 }, () => amendment({ text: "Word ".repeat(21_000) }))], `${GAUGES}/amendments`],
  ["has no amendments by observers", [`${GAUGES}/amendments`, [amendment({ proposedBy: "anglers" })]], `${GAUGES}/amendments/0/proposedBy`],
  ["uses valid states of recommendations", [`${GAUGES}/state`, "LOST"]],
  ["has an existing delegation as proposer", [`${GAUGES}/proposedBy`, "fr"]],
  ["has existing delegations as sponsors", [`${GAUGES}/sponsors`, ["at", "fr"]], `${GAUGES}/sponsors/1`],
  ["contains each sponsor once", [`${GAUGES}/sponsors`, ["at", "at"]], `${GAUGES}/sponsors/1`],
  ["does not contain the proposer among the sponsors", [`${GAUGES}/sponsors`, ["hu"]], `${GAUGES}/sponsors/0`],
  ["has at least 0 preambular paragraphs", [`${GAUGES}/preambular`, -1]],
  ["has a level for each paragraph", [`${GAUGES}/levels`, ["PARAGRAPH", "PARAGRAPH", "PARAGRAPH"]]],
  ["has levels that fit together", [`${GAUGES}/levels`, ["PARAGRAPH", "SUB_SUBPARAGRAPH"]]],
  ["has known levels", [`${GAUGES}/levels`, ["PARAGRAPH", "CHAPTER"]], `${GAUGES}/levels/1`],
  ["has fewer preambular paragraphs than paragraphs", [`${GAUGES}/preambular`, 3]],
  ["contains no adopted texts before the conference starts", [`${GAUGES}/state`, "ADOPTED"]],
  ["uses valid states of the conference", ["/state", "OVER"]],
  ["has consultations with a question", ["/consultations/0/questions", []]],
  ["has questions of consultations in at least one language", ["/consultations/0/questions/0/text", {}]],
  ["has questions of consultations in working languages only", ["/consultations/0/questions/0/text/es", "¿Qué espera?"]],
  ["has two options for a ranking", ["/consultations/0/questions/1/options", [{ en: "Floods" }]]],
  ["has no answers to a consultation that nobody has opened", ["/consultations/0", consulted({ state: "PREPARED", themes: [] })], "/consultations/0/answers"],
  ["has no themes while bureaus are answering", ["/consultations/0", consulted({ state: "OPEN" })], "/consultations/0/themes"],
  ["has themes of delegations that have answered", ["/consultations/0", consulted({ themes: [{ title: "Training", delegations: ["hu", "at"] }] })], "/consultations/0/themes/0/delegations/1"],
  ["has answers to existing questions", answered({ question: 3, text: "No." }), `${PARTS}/question`],
  ["has answers that fit their questions", answered({ question: 2, choices: [3] }), `${PARTS}/choices`],
  ["has answers that are not empty", answered({ question: 1 }), PARTS],
  ["has answers of existing delegations", answered({ question: 1, text: "Yes." }, "fr"), "/consultations/0/answers/0/delegation"],
  ["has answers of members only", answered({ question: 1, text: "Yes." }, "anglers"), "/consultations/0/answers/0/delegation"],
];

describe("a conference file", () => {
  it.each(INVALID_CHANGES)("%s", (_rule, change, pointer = change[0]) => {
    expect(pointersOf(change)).toEqual([pointer]);
  });

  it("may define majorities, a fixed quorum and further rounds", () => {
    const majorities: Change = ["/ruleSet/majorities", [THREE_FIFTHS]];
    const allowed: Change = ["/ruleSet/bodies/PLENARY/majorities/-", "THREE_FIFTHS"];
    const quorum: Change = ["/ruleSet/quorum", { number: 3, measure: "CAST" }];
    const rounds: Change = ["/ruleSet/rounds", { maximum: 2, after: ["TIE"] }];
    expect(pointersOf(majorities, allowed, quorum, rounds)).toEqual([]);
  });

  it("allows only proposers with a seat at the round table", () => {
    expect(pointersOf(["/roundTables/2/seats", ["at"]])).toEqual([`${GAUGES}/proposedBy`]);
  });

  it("has the same number of paragraphs in all languages if it specifies a preamble", () => {
    const longer: Change = [`${GAUGES}/texts/fr`, "La Réunion,\n\nRecommande ceci.\n\nRecommande cela."];
    expect(pointersOf(longer)).toEqual([`${GAUGES}/preambular`]);
    expect(pointersOf(longer, [`${GAUGES}/preambular`, undefined])).toEqual([]);
  });

  it("has texts whose structure comes from typed numbers or from levels, and warns of numbers that change", () => {
    const texts = {
      en: "The Meeting,\n1.\tUrges:\n(a)\tcare;\n3.\tEnds.",
      fr: "La Réunion,\n1. Prie :\na) ceci ;\n2. Finit.",
    };
    const { rows, languages, notes } = readFileText({ texts });
    expect(rows.map(({ kind, level }) => `${kind[0]} ${level}`)).toEqual([
      "P PARAGRAPH",
      "O PARAGRAPH",
      "O SUBPARAGRAPH",
      "O PARAGRAPH",
    ]);
    expect(languages[1]!.parts).toEqual(["La Réunion,", "Prie :", "ceci ;", "Finit."]);
    expect(notes.map(({ typed }) => typed)).toEqual(["3."]);
    const levels = [ParagraphLevel.HEADING, ParagraphLevel.UNNUMBERED];
    const given = readFileText({ texts: { en: "Money\n\nPays:\n(a) water." }, levels });
    expect([given.rows.map(({ level }) => level), given.languages[0]!.parts]).toEqual([
      levels,
      ["Money", "Pays:\n(a) water."],
    ]);
  });

  it("does not allow observers or delegations without a seat as sponsors", () => {
    const seated: Change = ["/roundTables/2/seats", ["hu", "anglers"]];
    expect(pointersOf(seated, [`${GAUGES}/sponsors`, ["at", "anglers"]])).toEqual([
      `${GAUGES}/sponsors/0`,
      `${GAUGES}/sponsors/1`,
    ]);
  });

  it("does not allow observers as proposers", () => {
    const seated: Change = ["/roundTables/2/seats", ["hu", "anglers"]];
    expect(pointersOf(seated, [`${GAUGES}/proposedBy`, "anglers"])).toEqual([`${GAUGES}/proposedBy`]);
    expect(pointersOf(seated)).toEqual([]);
  });

  it("allows observers at several regional round tables", () => {
    const away: Change = ["/delegations/5/region", "DOWNSTREAM"];
    expect(pointersOf(away, ["/roundTables/0/seats", ["at", "anglers"]])).toEqual([]);
  });

  it("has at most 400 delegations", () => {
    const many = Array.from({ length: 401 }, (_, at) =>
      delegation(`d${at}`, { organisation: `O${at}`, kind: "OBSERVER" }),
    );
    expect(pointersOf(["/delegations", many])).toEqual(["/delegations"]);
  });

  it("is reported with all problems at once", () => {
    const found = pointersOf(
      ["/conference/city", ""],
      ["/delegations/0/country", "XX"],
      ["/delegations/1/delegates/0/shoe", 44],
      ["/roundTables/1/seats/0", "nobody"],
      ["/staff/1/roles/0/roundTable", "attic"],
      ["/roundTables/0/minutes", 3],
      ["/ruleSet/quorum/numerator", 9],
    );
    expect(found.sort()).toEqual([
      "/conference/city",
      "/delegations/0/country",
      "/delegations/1/delegates/0/shoe",
      "/roundTables/0/minutes",
      "/roundTables/1/seats/0",
      "/ruleSet/quorum",
      "/staff/1/roles/0/roundTable",
    ]);
  });

  it("is reported with one problem if a list is missing", () => {
    expect(pointersOf(["/delegations", undefined])).toEqual(["/delegations"]);
    expect(pointersOf(["/regions", 5])).toEqual(["/regions"]);
    expect(pointersOf(["/roundTables", null])).toEqual(["/roundTables"]);
  });

  it("is reported with at most 200 problems and the number of the others", () => {
    const problems = problemsOf(
      exampleWith(["/roundTables/1/seats", Array.from({ length: 300 }, (_, at) => `no-${at}`)]),
    );
    expect(problems).toHaveLength(200);
    expect(problems.at(-1)).toEqual({ pointer: "", message: "101 more problems are not shown.", kind: "MORE" });
  });

  it("is reported with clear messages", () => {
    expect(problemsOf(exampleWith(["/conference/number", "3"], ["/series/title", undefined], ["/state", 1]))).toEqual([
      { pointer: "/series/title", message: "This is required.", kind: "MISSING" },
      { pointer: "/conference/number", message: "This must be a whole number.", kind: "INVALID" },
      { pointer: "/state", message: 'This must be "PLANNED", "IN_SESSION" or "CLOSED".', kind: "INVALID" },
    ]);
  });

  it("gets defaults for optional values", () => {
    const file = fileOf(exampleWith(["/ruleSet", undefined]));
    expect(file.ruleSet).toEqual(GENERIC_RULE_SET);
    expect(file.state).toBe("PLANNED");
    expect(file.delegations[4]).toMatchObject({ kind: "MEMBER", credentials: "PENDING" });
    expect(file.roundTables[2]?.agenda[1]?.recommendations[0]?.state).toBe("PROPOSED");
    expect(file.roundTables[2]?.agenda[0]?.recommendations).toEqual([]);
  });

  it("is normalised to NFC, LF line endings and trimmed texts", () => {
    const file = fileOf(exampleWith(["/conference/city", " Orle\u0301ans "], [`${GAUGES}/texts/en`, "a\r\n\r\nb\n"]));
    expect(file.conference.city).toBe("Orl\u00e9ans");
    expect(file.roundTables[2]?.agenda[1]?.recommendations[0]?.texts.en).toBe("a\n\nb");
  });

  it("gives seats to a region, to all members or to a list", () => {
    const file = fileOf(EXAMPLE);
    const seats = file.roundTables.map((one) => seatedDelegations(file, one).map(({ ref }) => ref));
    expect(seats).toEqual([
      ["at", "ch", "si"],
      ["hu", "rs", "anglers"],
      ["at", "ch", "si", "hu", "rs"],
    ]);
  });
});
