import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { recountAfter } from "../support/recount.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const ROWS = [
  ["PARAGRAPH", "Creates a working group;", "Crée un groupe de travail ;"],
  ["PARAGRAPH", "Creates a panel, which shall:", "Crée un comité, qui doit :"],
  ["SUBPARAGRAPH", "meet every year;", "se réunir chaque année ;"],
  ["SUBPARAGRAPH", "report within six months;", "faire rapport sous six mois ;"],
  [
    "PARAGRAPH",
    "Funds the body in paragraph 2 above; invites donors to help.",
    "Finance l’organe visé au paragraphe 2 ; invite les donateurs à aider.",
  ],
];
const PRINTED = [
  "1. Creates a working group;",
  "2. Creates a panel, which shall:",
  "(a) meet every year;",
  "(b) report within six months;",
  "3. Funds the body in paragraph 2 above; invites donors to help.",
];

const server = useServer();
let conference, roundTable, chair, secretariat, zambia, kenya, id, ids;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  [roundTable, secretariat] = await Promise.all([openRoundTable(conference), conference.as("secretariat")]);
  chair = roundTable.chair;
  [zambia, kenya] = conference.africanHeads.map((ref) => roundTable.heads.get(ref));
});
let texts = 0;
beforeEach(async () => {
  const paragraphs = ROWS.map(([level, text]) => ({ kind: "OPERATIVE", level, text }));
  const input = { agendaItemId: roundTable.agendaItemId, title: "A panel on stolen documents", paragraphs };
  const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  const { recommendation } = await ((texts += 1) % 2 ? zambia : kenya).mutate("proposeRecommendation", input, fields);
  id = recommendation.id;
  ids = recommendation.currentVersion.paragraphs.map((one) => one.paragraphId);
});

const read = (fields) => recommendationOf(chair, id, fields);
const version = async (fields) => (await read(`currentVersion { ${fields} }`)).currentVersion;
const printed = async (locale = "EN") =>
  (await version(`paragraphs(locale: ${locale}) { label text }`)).paragraphs.map((one) => `${one.label} ${one.text}`);
const amendments = async (fields) => (await read(`amendments { ${fields} }`)).amendments;
const tryToPropose = async (input) =>
  kenya.mutate(
    "proposeAmendment",
    { recommendationId: id, expectedVersion: (await version("number")).number, ...input },
    "amendment { id }",
  );
const succeed = async (request) => {
  const result = await request;
  expect(result).toMatchObject({ __typename: expect.stringMatching(/Success$/) });
  return result;
};
const propose = async (input) => (await succeed(tryToPropose(input))).amendment.id;
const replace = (index, from, to) => ({
  kind: "REPLACE",
  paragraphId: ids[index],
  text: ROWS[index][1].replace(from, to),
});
const remove = (index) => ({ kind: "DELETE", paragraphId: ids[index] });
async function vote(amendmentId, choice = "FOR") {
  const ballotId = await openBallot({ ...roundTable, recommendationId: id }, { amendmentId });
  await kenya.execute("CastVote", { ballotId, choice });
  await chair.execute("CloseBallot", { ballotId });
  await succeed(chair.mutate("declareDecision", { ballotId }));
  return ballotId;
}
const translate = () =>
  succeed(
    secretariat.mutate("fileTranslation", {
      recommendationId: id,
      expectedVersion: 1,
      locale: "FR",
      title: "Un comité sur les documents volés",
      paragraphs: ROWS.map(([, , text], index) => ({ paragraphId: ids[index], text })),
      isConformed: true,
    }),
  );
const french = async () =>
  (await version("languages { locale title conformity }")).languages.find((one) => one.locale === "FR");
const proposeAnnulment = (ballotId) =>
  chair.mutate("proposeAnnulment", { ballotId, reason: "Wrong text on the screen." });
async function annul(ballotId) {
  await succeed(proposeAnnulment(ballotId));
  await succeed(secretariat.mutate("confirmAnnulment", { ballotId }));
}

describe("an amendment with several changes", () => {
  it("changes the title and several paragraphs in one vote, also in a translation", async () => {
    await translate();
    const added = { kind: "ADD", afterParagraphId: ids[3], text: "(c) publish its minutes;" };
    const amendmentId = await propose({
      title: "A panel on lost documents",
      changes: [remove(0), replace(3, "six", "three"), added],
    });
    const [{ changes, pieces }] = await amendments(
      "changes { kind isOfTitle levels paragraph { number } } pieces { op text }",
    );
    expect(changes).toEqual([
      { kind: "REPLACE", isOfTitle: true, levels: [], paragraph: null },
      { kind: "DELETE", isOfTitle: false, levels: [], paragraph: { number: "1" } },
      { kind: "REPLACE", isOfTitle: false, levels: [], paragraph: { number: "2 (b)" } },
      { kind: "ADD", isOfTitle: false, levels: ["SUBPARAGRAPH"], paragraph: null },
    ]);
    // A client that knows only one change still shows everything that is voted on.
    expect(pieces.filter(({ op }) => op !== "EQUAL").map(({ text }) => text)).toEqual([
      "stolen",
      "lost",
      ROWS[0][1],
      "six",
      "three",
      "publish its minutes;",
    ]);
    const text =
      "Un comité sur les documents perdus\n\nfaire rapport sous trois mois ;\n\npublier ses comptes rendus ;";
    const file = (words) => secretariat.mutate("fileAmendmentTranslation", { amendmentId, locale: "FR", text: words });
    expect(await file("Un seul paragraphe.")).toMatchObject({ reason: "PARAGRAPHS_DIFFER" });
    await succeed(file(text));
    await vote(amendmentId);
    expect(await version("number title")).toEqual({ number: 2, title: "A panel on lost documents" });
    expect((await printed()).slice(0, 4)).toEqual([
      "1. Creates a panel, which shall:",
      "(a) meet every year;",
      "(b) report within three months;",
      "(c) publish its minutes;",
    ]);
    expect((await printed("FR")).slice(2, 4)).toEqual([
      "b) faire rapport sous trois mois ;",
      "c) publier ses comptes rendus ;",
    ]);
    expect(await french()).toMatchObject({ title: "Un comité sur les documents perdus", conformity: "DRAFT" });
  });

  it.each([["first"], ["last"]])(
    "splits a paragraph, and keeps other changes of both parts if it is adopted %s",
    async (when) => {
      const split = await propose(replace(4, "; invites", ";\n\nInvites"));
      const words = await propose({
        ...replace(4, "help", "contribute"),
        text: ROWS[4][1].replace("help", "contribute").replace("Funds", "Finances"),
      });
      for (const one of when === "first" ? [split, words] : [words, split]) await vote(one);
      expect((await printed()).slice(4)).toEqual([
        "3. Finances the body in paragraph 2 above;",
        "4. Invites donors to contribute.",
      ]);
    },
  );

  it("deletes a paragraph with its sub-paragraphs, and leaves it to the chair if another amendment loses a part", async () => {
    const deletion = await propose(remove(1));
    await propose({ kind: "ADD", afterParagraphId: ids[3], text: "advise;", levels: ["SUBPARAGRAPH"] });
    const amendmentId = await propose({ changes: [replace(0, "working", "study"), replace(3, "six", "two")] });
    await vote(deletion);
    const [, addition, partly] = await amendments("state suggestion contradictions { reason } changes { text }");
    expect(addition.state).toBe("LAPSED");
    expect(partly).toEqual({
      state: "PROPOSED",
      suggestion: "LAPSE",
      contradictions: [
        { reason: "A.1 deletes “report within six months;”; this one has “report within two months;” there." },
      ],
      changes: [{ text: "Creates a study group;" }],
    });
    await succeed(chair.mutate("ruleOnContradiction", { amendmentId, ruling: "KEEP_REST" }));
    expect((await amendments("contradictions { reason }"))[2].contradictions).toEqual([]);
    await vote(amendmentId);
    expect(await printed()).toEqual(["1. Creates a study group;", PRINTED[4].replace("3.", "2.")]);
  });

  it("keeps only its move if another amendment makes its change of words, and moves all parts of a split", async () => {
    const move = { kind: "MOVE", paragraphId: ids[0], afterParagraphId: ids[4] };
    const both = await propose({ changes: [move, replace(0, "working", "study")] });
    await vote(await propose(replace(0, "working", "study")));
    await vote(both);
    await vote(
      await propose({ changes: [{ kind: "MOVE", paragraphId: ids[4] }, replace(4, "; invites", ";\n\nInvites")] }),
    );
    const starts = (await printed()).map((line) => line.split(" ", 2).join(" "));
    expect(starts).toEqual(["1. Funds", "2. Invites", "3. Creates", "(a) meet", "(b) report", "4. Creates"]);
  });

  it("is not put to the vote if other decisions have left no room for its title", async () => {
    const longer = await propose({ title: `${"Long ".repeat(40)}A panel on stolen documents` });
    const rejection = await vote(longer, "AGAINST");
    await vote(await propose({ title: `A panel on stolen documents${" again".repeat(30)}` }));
    await annul(rejection);
    const opened = await chair.mutate("openBallot", { recommendationId: id, amendmentId: longer });
    expect(opened).toMatchObject({ reason: "AMENDMENT_NOT_APPLICABLE" });
  });

  it("ends the amendments to it when its paragraph is split", async () => {
    const text = ROWS[4][1].replace("Funds", "Pays").replace("help", "join");
    const parentId = await propose({ ...replace(4, "", ""), text });
    await propose({ kind: "REPLACE", parentId, text: text.replace("donors", "banks") });
    await vote(await propose(replace(4, "; invites", ";\n\nInvites")));
    expect((await amendments("state")).map(({ state }) => state)).toEqual(["PROPOSED", "LAPSED", "ADOPTED"]);
  });

  it("can be amended in one of its changes", async () => {
    const parentId = await propose({ changes: [replace(0, "working", "study"), replace(3, "six", "two")] });
    const sub = { kind: "REPLACE", parentId, text: "report within four months;" };
    expect(await tryToPropose(sub)).toMatchObject({ reason: "VALUE_MISSING" });
    const [{ changes }] = await amendments("changes { changeId }");
    await vote(await propose({ ...sub, parentChangeId: changes[1].changeId }));
    await vote(parentId);
    expect(await printed()).toEqual(PRINTED.map((one) => one.replace("working", "study").replace("six", "four")));
  });

  it("is refused with the cause if its changes do not fit together", async () => {
    for (const [input, reason] of [
      [{}, "VALUE_MISSING"],
      [{ ...remove(0), changes: [remove(4)] }, "VALUES_CONFLICT"],
      [{ changes: [remove(1), replace(2, "year", "month")] }, "VALUE_REPEATED"],
      [{ changes: [remove(0), remove(1), remove(4)] }, "NO_CHANGE"],
      [{ changes: Array(51).fill(remove(0)) }, "VALUE_OUT_OF_RANGE"],
      [{ title: "A panel on stolen documents" }, "NO_CHANGE"],
      [{ kind: "ADD", text: "first;", levels: ["SUBPARAGRAPH"] }, "PARAGRAPH_ORDER"],
      [{ kind: "ADD", text: "One;\n\nTwo;", levels: ["PARAGRAPH"] }, "VALUES_CONFLICT"],
      [{ kind: "MOVE", paragraphId: ids[1], afterParagraphId: ids[2] }, "VALUE_UNKNOWN"],
      [{ kind: "DELETE", paragraphId: id }, "VALUE_UNKNOWN"],
    ])
      expect([input, await tryToPropose(input)]).toMatchObject([input, { code: "INVALID_INPUT", reason }]);
    await propose({ title: `${"Long ".repeat(40)}A panel on stolen documents` });
    expect(await tryToPropose({ title: `A panel on stolen documents${" again".repeat(30)}` })).toMatchObject({
      reason: "VALUE_TOO_LONG",
    });
  });
});

describe("references", () => {
  const FIELDS = "shiftedReferences { referenceId paragraphNumber cited corrected }";
  const correct = async (by, corrections) =>
    mutateTwice(by, "correctReferences", {
      recommendationId: id,
      expectedVersion: (await version("number")).number,
      corrections,
    });

  it("are shown before the vote, stay as they are, and are corrected by the chair in all languages", async () => {
    await translate();
    const deletion = await propose(remove(0));
    const other = await propose(replace(4, "help", "help the body in paragraph 2 (b)"));
    const shifted = { paragraphNumber: "3", cited: "2", corrected: "1" };
    expect(await amendments(FIELDS)).toMatchObject([{ shiftedReferences: [shifted] }, { shiftedReferences: [] }]);
    await vote(deletion);
    expect((await printed()).at(-1)).toContain("paragraph 2 above");
    const corrections = (await version(FIELDS)).shiftedReferences.map(({ referenceId }) => ({ referenceId }));
    expect(await correct(kenya, corrections)).toMatchObject({ code: "NOT_ENTITLED" });
    const events = await eventsDuring(roundTable, () => succeed(correct(chair, corrections)));
    expect(events.map((one) => one.__typename)).toEqual(["ReferencesCorrectedEvent", "RecommendationRevisedEvent"]);
    expect((await printed()).at(-1)).toBe("2. Funds the body in paragraph 1 above; invites donors to help.");
    expect((await printed("FR")).at(-1)).toContain("au paragraphe 1 ;");
    expect(await french()).toMatchObject({ conformity: "CONFORMED" });
    expect(await version(`${FIELDS} editorialChanges { cited corrected }`)).toEqual({
      shiftedReferences: [],
      editorialChanges: [{ cited: "2", corrected: "1" }],
    });
    const query = "query ($id: ID!) { roundTable(id: $id) { summaryRecord { sections { sentences { text } } } } }";
    const record = JSON.stringify(await chair.send(query, { id: roundTable.id }));
    expect(record).toContain("the chair corrected a reference from 2 to 1.");
    // The other amendment was written when the panel had the number 2.
    const later = [{ cited: "2 (b)", corrected: "1 (b)" }];
    expect((await amendments(FIELDS))[1].shiftedReferences).toMatchObject(later);
    await vote(other);
    expect((await version(FIELDS)).shiftedReferences).toMatchObject(later);
  });

  it("that a separate vote would shift are shown before it", async () => {
    const { division } = await read(`division(paragraphIds: ["${ids[0]}"]) { ${FIELDS} }`);
    expect(division.shiftedReferences).toMatchObject([{ paragraphNumber: "3", cited: "2", corrected: "1" }]);
  });

  it.each(["redirected", "kept"])("that are broken can be %s", async (how) => {
    await vote(await propose(remove(1)));
    const [{ referenceId, corrected }] = (await version(FIELDS)).shiftedReferences;
    expect(corrected).toBeNull();
    expect(await correct(chair, [{ referenceId }])).toMatchObject({ reason: "REFERENCE_NEEDS_WORDS" });
    await succeed(
      correct(chair, [{ referenceId, ...(how === "kept" ? { isKept: true } : { targetParagraphId: ids[0] }) }]),
    );
    expect((await printed()).at(-1)).toContain(`paragraph ${how === "kept" ? 2 : 1} above`);
    expect((await version(FIELDS)).shiftedReferences).toEqual([]);
  });
});

describe("annulling the ballot that adopted an amendment", () => {
  const STATE = "state reason text contradictions { reason } translations { text } pieces { op text }";

  it("brings back the text, its translation, and the amendments that lapsed or were contradicted", async () => {
    await translate();
    const adopted = await propose({ title: "A group", changes: [remove(1), replace(0, "working", "study")] });
    await succeed(chair.mutate("ruleOnAmendment", { amendmentId: adopted, isInOrder: true }));
    const lapsing = await propose(replace(3, "six", "two"));
    const translation = { amendmentId: lapsing, locale: "FR", text: "faire rapport sous deux mois ;" };
    await succeed(secretariat.mutate("fileAmendmentTranslation", translation));
    const contradicted = await propose(replace(0, "working", "drafting"));
    const before = [await version("hash paragraphsHash"), await printed("FR"), await french(), await amendments(STATE)];
    const ballotId = await vote(adopted);
    await succeed(chair.mutate("ruleOnContradiction", { amendmentId: contradicted, ruling: "LAPSE" }));
    expect((await amendments("state")).map(({ state }) => state)).toEqual(["ADOPTED", "LAPSED", "LAPSED"]);
    const events = await eventsDuring(roundTable, () => annul(ballotId));
    expect(events.filter((one) => one.__typename === "AmendmentReopenedEvent")).toHaveLength(3);
    expect([
      await version("hash paragraphsHash"),
      await printed("FR"),
      await french(),
      await amendments(STATE),
    ]).toEqual(before);
    expect(await version("number shiftedReferences { cited }")).toEqual({ number: 3, shiftedReferences: [] });
    await vote(adopted, "AGAINST");
    await vote(lapsing);
    expect((await printed("FR"))[3]).toBe("b) faire rapport sous deux mois ;");
  });

  it("keeps later adoptions in other paragraphs, and adapts amendments that were proposed since", async () => {
    const first = await vote(await propose(replace(4, "Funds", "Pays in full for")));
    await vote(await propose(replace(3, "six", "three")));
    await propose({
      ...replace(4, "", ""),
      text: ROWS[4][1].replace("Funds", "Pays in full for").replace("help", "join"),
    });
    await annul(first);
    expect(await printed()).toEqual(PRINTED.map((one) => one.replace("six", "three")));
    expect((await amendments("text"))[2].text).toBe(ROWS[4][1].replace("help", "join"));
  });

  it("is refused at the first step while a later decision rests on it", async () => {
    const [one, other] = [await propose(replace(4, "Funds", "Supports")), await propose(replace(4, "help", "join"))];
    const [first, second] = [await vote(one), await vote(other)];
    expect(await proposeAnnulment(first)).toMatchObject({
      reason: "LATER_DECISIONS",
      message: expect.stringContaining("/A.2"),
    });
    expect(await secretariat.mutate("confirmAnnulment", { ballotId: first })).toMatchObject({
      reason: "ANNULMENT_NOT_PROPOSED",
    });
    await annul(second);
    await annul(first);
    expect(await printed()).toEqual(PRINTED);
    expect(await amendments("state text")).toEqual([
      { state: "IN_ORDER", text: ROWS[4][1].replace("Funds", "Supports") },
      { state: "IN_ORDER", text: ROWS[4][1].replace("help", "join") },
    ]);
  });

  it("goes backwards through adoptions that changed the same amendment", async () => {
    await propose({ changes: [replace(0, "working", "study"), replace(4, "help", "join")] });
    const before = await amendments(STATE);
    const first = await vote(await propose(remove(0)));
    const second = await vote(await propose(replace(4, "Funds", "Supports")));
    expect(await proposeAnnulment(first)).toMatchObject({ reason: "LATER_DECISIONS" });
    for (const ballotId of [second, first]) await annul(ballotId);
    expect((await amendments(STATE))[0]).toEqual(before[0]);
  });

  it("shows the references of a restored paragraph that have shifted meanwhile", async () => {
    const first = await vote(await propose(remove(4)));
    await vote(await propose(remove(0)));
    await annul(first);
    expect((await version("shiftedReferences { cited corrected }")).shiftedReferences).toEqual([
      { cited: "2", corrected: "1" },
    ]);
  });

  it("ends a deletion of the first part of a split paragraph", async () => {
    const split = await vote(await propose(replace(4, "; invites", ";\n\nInvites")));
    await propose(remove(4));
    await annul(split);
    expect(await amendments("state")).toEqual([{ state: "IN_ORDER" }, { state: "LAPSED" }]);
  });

  it("is refused at the first step after the vote on the text", async () => {
    const ballotId = await vote(await propose(replace(3, "six", "two")));
    await vote(null);
    expect(await proposeAnnulment(ballotId)).toMatchObject({ reason: "RECOMMENDATION_STATE" });
  });

  it("gives an amended amendment its own words again", async () => {
    const parentId = await propose(replace(3, "six", "two"));
    const ballotId = await vote(await propose({ kind: "REPLACE", parentId, text: "report within four months;" }));
    await annul(ballotId);
    expect(await amendments("state text")).toEqual([
      { state: "PROPOSED", text: "report within two months;" },
      { state: "IN_ORDER", text: "report within four months;" },
    ]);
  });
});

it("keeps corrected translations when a separate vote is annulled", async () => {
  const file = async (paragraphs) => {
    const expectedVersion = (await version("number")).number;
    const input = { recommendationId: id, expectedVersion, locale: "FR", paragraphs, isConformed: false };
    await succeed(secretariat.mutateAsRead("fileTranslation", input));
  };
  await file(ROWS.map(([, , text], index) => ({ paragraphId: ids[index], text })));
  const separate = { recommendationId: id, kind: "SEPARATE_VOTE", paragraphIds: [ids[0]], mode: "RECORDED" };
  const ballotId = (await succeed(chair.mutate("openMotion", separate, "motion { ballot { id } }"))).motion.ballot.id;
  await kenya.execute("CastVote", { ballotId, choice: "AGAINST" });
  await chair.execute("CloseBallot", { ballotId });
  await succeed(chair.mutate("declareDecision", { ballotId }));
  await file([{ paragraphId: ids[2], text: "siéger chaque année ;" }]);
  await annul(ballotId);
  expect((await printed("FR")).slice(0, 3)).toEqual([
    `1. ${ROWS[0][2]}`,
    `2. ${ROWS[1][2]}`,
    "a) siéger chaque année ;",
  ]);
});

it("agrees with the recount and the audit trail, which notice a change that was not applied", async () => {
  await vote(await propose({ changes: [replace(0, "working", "study"), replace(3, "six", "nine")] }));
  expect(await recountAfter(server, conference.id)).toMatchObject({ findings: [] });
  expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
  const forged = "UPDATE paragraph_text SET text = 'report never;' WHERE text = 'report within nine months;'";
  expect(JSON.stringify(await recountAfter(server, conference.id, [forged]))).toContain(
    "changes that the next version lacks",
  );
});

// The last test, because the copied rows are not in the audit trail.
it("takes 200 amendments that each change one word of a long paragraph", async () => {
  const words = Array.from({ length: 1_000 }, (_, index) => `word${index}`).join(" ");
  const input = { agendaItemId: roundTable.agendaItemId, title: "Long", text: words };
  const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  const { recommendation } = await zambia.mutate("proposeRecommendation", input, fields);
  id = recommendation.id;
  const change = { kind: "REPLACE", paragraphId: recommendation.currentVersion.paragraphs[0].paragraphId };
  const first = await propose({ ...change, text: words.replace("word1 ", "other ") });
  const proposer = "(SELECT proposed_by_id FROM recommendation WHERE id = a.recommendation_id)";
  await server.sql(
    `INSERT INTO amendment (id, recommendation_id, round_table_id, number, base_version, kind, paragraph_id, text, edits, state, proposed_by_id)
     SELECT gen_random_uuid(), recommendation_id, round_table_id, n, 1, kind, paragraph_id, text, edits, state, CASE WHEN n < 100 THEN proposed_by_id ELSE ${proposer} END
     FROM amendment a, generate_series(2, 199) n WHERE a.id = $1`,
    [first],
  );
  await propose({ ...change, text: words.replace("word2 ", "other ") });
  expect(await tryToPropose({ ...change, text: "More." })).toMatchObject({ reason: "TOO_MANY_OWN_AMENDMENTS" });
});
