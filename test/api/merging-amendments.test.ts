import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { paragraphTextsOf, recommendationOf } from "../support/texts.js";

const REPLY =
  "Invites National Central Bureaus to reply within six months and to report to the General Secretariat every year.";

/** Phrases of a text and the words that replace them. */
type Phrases = readonly (readonly [string, string])[];

interface Case {
  readonly title: string;
  readonly text: string;
  readonly one: Phrases;
  readonly other: Phrases;
  readonly merged: string;
}

/** Two amendments to one paragraph that change different words. */
const CASES: readonly Case[] = [
  {
    title: "a deadline and a frequency",
    text: REPLY,
    one: [["six months", "three months"]],
    other: [["every year", "every two years"]],
    merged:
      "Invites National Central Bureaus to reply within three months and to report to the General Secretariat every two years.",
  },
  {
    title: "a word that is inserted and a clause that is deleted",
    text: "Requests the Secretariat, where resources permit, to publish a guide for border officers.",
    one: [[", where resources permit,", ""]],
    other: [["a guide", "a practical guide"]],
    merged: "Requests the Secretariat to publish a practical guide for border officers.",
  },
  {
    title: "two insertions at one place",
    text: "Calls upon States, police forces and airlines to share what they know.",
    one: [["States, police", "States, customs services, police"]],
    other: [["States, police", "States, border agencies, police"]],
    merged: "Calls upon States, customs services, border agencies, police forces and airlines to share what they know.",
  },
];

describe("amendments to one paragraph", () => {
  const server = useServer();
  let roundTable: OpenRoundTable;
  let secretariat: Client;
  let [zambia, kenya, nigeria]: Client[] = [];
  let texts = 0;
  const openSitting = async (): Promise<void> => {
    const conference = await buildConference(server, { africanDelegations: 3 });
    secretariat = await conference.as("secretariat");
    roundTable = await openRoundTable(conference);
    [zambia, kenya, nigeria] = conference.africanHeads.map((ref) => roundTable.heads.get(ref)!);
    texts = 0;
  };
  beforeAll(openSitting);
  beforeEach(() => (texts > 20 ? openSitting() : undefined)); // before Zambia reaches its quota of texts

  /** Zambia proposes a text of one paragraph. Returns its id and the id of the paragraph. */
  const propose = async (text: string): Promise<{ id: string; paragraphId: string }> => {
    texts += 1;
    const { recommendation } = await zambia!.mutate(
      "proposeRecommendation",
      { agendaItemId: roundTable.agendaItemId, title: "Text", text },
      "recommendation { id currentVersion { paragraphs { paragraphId } } }",
    );
    return { id: recommendation.id, paragraphId: recommendation.currentVersion.paragraphs[0].paragraphId };
  };
  /** Proposes another text for the paragraph, or another change. The chair rules it in order. Returns its id. */
  const amend = async (
    head: Client,
    { id, paragraphId }: { id: string; paragraphId: string },
    text: string | null,
    change: object = { kind: "REPLACE", paragraphId, text },
  ): Promise<string> => {
    const input = { recommendationId: id, expectedVersion: 1, ...change };
    const answer = await head.mutate("proposeAmendment", input, "amendment { id }");
    if (!answer.amendment) throw new Error(JSON.stringify(answer));
    await roundTable.chair.mutate("ruleOnAmendment", { amendmentId: answer.amendment.id, isInOrder: true });
    return answer.amendment.id as string;
  };
  const accept = async (_: string, amendmentId: string): Promise<void> => {
    expect(await zambia!.mutateAsRead("acceptAmendment", { amendmentId }, "amendment { state }")).toMatchObject({
      amendment: { state: "ACCEPTED_BY_SPONSORS" },
    });
  };
  /** Puts an amendment to the vote. Returns the id of the closed ballot. */
  const vote = async (recommendationId: string, amendmentId: string, choice: string, terms = {}): Promise<string> => {
    const ballotId = await openBallot({ ...roundTable, recommendationId }, { amendmentId, ...terms });
    await nigeria!.execute("CastVote", { ballotId, choice });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    return ballotId;
  };
  const decide = async (recommendationId: string, amendmentId: string, choice: string): Promise<string> => {
    const ballotId = await vote(recommendationId, amendmentId, choice);
    await roundTable.chair.mutate("declareDecision", { ballotId });
    return ballotId;
  };
  const adopt = async (recommendationId: string, amendmentId: string): Promise<void> =>
    void (await decide(recommendationId, amendmentId, "FOR"));
  const WAYS = [
    ["both by vote", adopt, adopt],
    ["the first by the sponsors, the second by vote", accept, adopt],
    ["the first by vote, the second by the sponsors", adopt, accept],
  ] as const;

  describe.each(WAYS)("adopted %s", (_, first, second) => {
    it.each(CASES)(
      "all apply if they change different words, in any order: $title",
      async ({ text, one, other, merged }) => {
        for (const isReversed of [false, true]) {
          const target = await propose(text);
          const ids = [
            await amend(kenya!, target, amended(text, one)),
            await amend(nigeria!, target, amended(text, other)),
          ];
          const [before, after] = isReversed ? ids.toReversed() : ids;
          await first(target.id, before!);
          await second(target.id, after!);
          expect(await paragraphTextsOf(zambia!, target.id)).toEqual([merged]);
        }
      },
    );
  });

  const stateOf = async (id: string, fields: string) =>
    (await roundTable.chair.send(`query A($id: ID!) { amendment(id: $id) { ${fields} } }`, { id })).data.amendment;
  const rule = (amendmentId: string, ruling: string, by: Client = roundTable.chair) =>
    by.mutate("ruleOnContradiction", { amendmentId, ruling }, "amendment { state reason text }");
  const CONTRADICTIONS = "contradictions { adopted { id } phrase { original adopted proposed } reason }";
  /** Two amendments that change "six months" in different ways. The second one also changes "every year". */
  const contradicting = async () => {
    const target = await propose(REPLY);
    const months = await amend(kenya!, target, amended(REPLY, [["six months", "three months"]]));
    const own = amended(REPLY, [
      ["six months", "six weeks"],
      ["every year", "every two years"],
    ]);
    return { target, months, weeks: await amend(nigeria!, target, own), own };
  };
  const contradiction = (adopted: string) => ({
    adopted: { id: adopted },
    phrase: { original: "six months", adopted: "three months", proposed: "six weeks" },
    reason: "A.1 replaces “six months” by “three months”; this one has “six weeks” there.",
  });

  it("show the paragraph with the changed words, and what contradicts each other, before the vote", async () => {
    const { months, weeks } = await contradicting();
    const { pieces, ifAdopted } = await stateOf(
      months,
      `pieces { op text } ifAdopted { effect phrasesToRead amendment { id } ${CONTRADICTIONS} }`,
    );
    expect(pieces).toEqual([
      { op: "EQUAL", text: "Invites National Central Bureaus to reply within " },
      { op: "DELETE", text: "six" },
      { op: "INSERT", text: "three" },
      { op: "EQUAL", text: " months and to report to the General Secretariat every year." },
    ]);
    expect(ifAdopted).toEqual([
      { effect: "CONTRADICTED", phrasesToRead: [], amendment: { id: weeks }, contradictions: [contradiction(months)] },
    ]);
  });

  it("lapse after a vote for other words only if the chair decides so, with the contradiction as the reason", async () => {
    const { target, months, weeks, own } = await contradicting();
    await adopt(target.id, months);
    expect(await stateOf(weeks, `state text suggestion ${CONTRADICTIONS}`)).toEqual({
      state: "IN_ORDER",
      text: own,
      suggestion: "LAPSE",
      contradictions: [contradiction(months)],
    });
    expect(await zambia!.mutate("acceptAmendment", { amendmentId: weeks })).toMatchObject({
      code: "INVALID_STATE",
      message: "An adopted amendment contradicts this one. The chair decides first.",
    });
    expect(await rule(weeks, "LAPSE", nigeria!)).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await rule(weeks, "LAPSE")).toMatchObject({
      amendment: { state: "LAPSED", reason: contradiction(months).reason },
    });
    expect(await rule(weeks, "LAPSE")).toMatchObject({ code: "INVALID_STATE" });
    expect(await stateOf(weeks, `suggestion ${CONTRADICTIONS}`)).toEqual({ suggestion: null, contradictions: [] });
  });

  it("keep the rest of their changes if the chair decides so", async () => {
    const { target, months, weeks } = await contradicting();
    expect(await stateOf(weeks, "remainingPieces { op }")).toEqual({ remainingPieces: [] });
    await accept(target.id, months);
    expect(await stateOf(weeks, "suggestion remainingPieces { op text }")).toEqual({
      suggestion: "VOTE",
      remainingPieces: [
        { op: "EQUAL", text: expect.stringMatching(/within three months .* every $/) },
        { op: "DELETE", text: "year" },
        { op: "INSERT", text: "two years" },
        { op: "EQUAL", text: "." },
      ],
    });
    const merged = amended(REPLY, [
      ["six months", "three months"],
      ["every year", "every two years"],
    ]);
    expect(await rule(weeks, "KEEP_REST")).toMatchObject({ amendment: { state: "IN_ORDER", text: merged } });
    await accept(target.id, weeks);
    expect(await paragraphTextsOf(zambia!, target.id)).toEqual([merged]);
  });

  it("replace adopted words if the chair puts them to the vote all the same, with a warning", async () => {
    const { target, months, weeks, own } = await contradicting();
    await adopt(target.id, months);
    const { ballot, warnings } = await roundTable.chair.mutate(
      "openBallot",
      { recommendationId: target.id, amendmentId: weeks },
      "ballot { id } warnings",
    );
    expect(warnings).toEqual([contradiction(months).reason]);
    await nigeria!.execute("CastVote", { ballotId: ballot.id, choice: "FOR" });
    await roundTable.chair.execute("CloseBallot", { ballotId: ballot.id });
    expect(await paragraphTextsOf(zambia!, target.id)).toEqual([own]);
  });

  it("lapse at once if the same words are adopted, and cannot keep a rest that does not exist", async () => {
    const target = await propose(REPLY);
    const replace = (words: string) => amend(kenya!, target, amended(REPLY, [["six months", words]]));
    const [one, same, other] = [await replace("ten days"), await replace("ten days"), await replace("one year")];
    await adopt(target.id, one);
    expect(await stateOf(same, "state reason")).toEqual({ state: "LAPSED", reason: "A.1 says the same." });
    expect(await rule(other, "KEEP_REST")).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("everything"),
    });
  });

  it("show phrases that the chair should read, because the changes are close to each other", async () => {
    const text = "Requests a reply within six calendar months.";
    const target = await propose(text);
    const one = await amend(kenya!, target, amended(text, [["six", "three"]]));
    await amend(nigeria!, target, amended(text, [["months", "weeks"]]));
    expect(await stateOf(one, "ifAdopted { effect phrasesToRead }")).toEqual({
      ifAdopted: [{ effect: "REBASED", phrasesToRead: ["within three calendar weeks."] }],
    });
  });

  describe("that insert words at one place", () => {
    const text = "Invites States to reply in writing.";
    const insert = (words: string) => amended(text, [["reply", `reply ${words}`]]);
    const both = async () => {
      const target = await propose(text);
      const month = await amend(kenya!, target, insert("within a month"));
      return { target, month, year: await amend(nigeria!, target, insert("within a year")) };
    };
    const ruleOnAlternatives = (amendmentId: string, alternativeId: string, areAlternatives = true) =>
      roundTable.chair.mutate(
        "ruleOnAlternatives",
        { amendmentId, alternativeId, areAlternatives },
        "amendment { alternatives { id } }",
      );

    it("exclude each other if the chair rules before the vote that they are alternatives", async () => {
      const { target, month, year } = await both();
      const effect = async () => (await stateOf(month, "ifAdopted { effect phrasesToRead }")).ifAdopted[0];
      const merged = { effect: "REBASED", phrasesToRead: ["reply within a month within a year in"] };
      expect(await effect()).toEqual(merged);
      // The second call changes nothing.
      for (const _ of [1, 2])
        expect(await ruleOnAlternatives(year, month)).toMatchObject({ amendment: { alternatives: [{ id: month }] } });
      expect(await effect()).toEqual({ effect: "CONTRADICTED", phrasesToRead: [] });
      expect(await ruleOnAlternatives(month, year, false)).toMatchObject({ amendment: { alternatives: [] } });
      expect(await effect()).toEqual(merged);
      await ruleOnAlternatives(month, year);
      await adopt(target.id, month);
      expect(await rule(year, "LAPSE")).toMatchObject({
        amendment: { reason: "A.1 inserts “within a month”; this one has “within a year” there." },
      });
      expect(await paragraphTextsOf(zambia!, target.id)).toEqual([insert("within a month")]);
    });

    it.each(["month", "year"] as const)(
      "exclude each other if the chair rules so after the adoption of the %s",
      async (first) => {
        const { target, ...ids } = await both();
        const second = first === "month" ? "year" : "month";
        await adopt(target.id, ids[first]);
        expect(await stateOf(ids[second], "text possibleAlternatives { id }")).toEqual({
          text: insert("within a month within a year"),
          possibleAlternatives: [{ id: ids[first] }],
        });
        const events = await eventsDuring(
          roundTable,
          () => ruleOnAlternatives(ids[second], ids[first]),
          "... on AmendmentAlternativesRuledEvent { areAlternatives amendment { text } alternative { id } }",
        );
        const amendment = { text: insert(`within a ${second}`) };
        expect(events).toEqual([
          {
            __typename: "AmendmentAlternativesRuledEvent",
            areAlternatives: true,
            amendment,
            alternative: { id: ids[first] },
          },
        ]);
        expect(await stateOf(ids[second], "suggestion")).toEqual({ suggestion: "LAPSE" });
      },
    );

    it("cannot be alternatives to amendments of other words, or to amendments that were rejected", async () => {
      const { target, month, year } = await both();
      const other = await amend(kenya!, target, amended(text, [["States", "all States"]]));
      const possible = (id: string) => stateOf(id, "possibleAlternatives { id }");
      expect(await possible(month)).toEqual({ possibleAlternatives: [{ id: year }] });
      expect(await possible(other)).toEqual({ possibleAlternatives: [] });
      expect(await ruleOnAlternatives(month, other)).toMatchObject({ code: "INVALID_INPUT" });
      await kenya!.mutate("withdrawAmendment", { amendmentId: month });
      expect(await ruleOnAlternatives(year, month)).toMatchObject({ code: "INVALID_STATE" });
      expect(await ruleOnAlternatives(month, year)).toMatchObject({ code: "INVALID_STATE" });
    });
  });

  describe("after the annulment of a ballot", () => {
    const annul = async (ballotId: string) => {
      await roundTable.chair.mutate("proposeAnnulment", { ballotId, reason: "Counted with the wrong hall." });
      return secretariat.mutate("confirmAnnulment", { ballotId }, "ballot { state }");
    };

    it.each(CASES)("that rejected one, all apply as if it had waited: $title", async ({ text, one, other, merged }) => {
      const target = await propose(text);
      const first = await amend(kenya!, target, amended(text, one));
      const second = await amend(nigeria!, target, amended(text, other));
      const rejected = await decide(target.id, first, "AGAINST");
      await adopt(target.id, second);
      expect(await annul(rejected)).toMatchObject({ ballot: { state: "ANNULLED" } });
      expect(await stateOf(first, "state text")).toEqual({ state: "IN_ORDER", text: merged });
      await adopt(target.id, first);
      expect(await paragraphTextsOf(zambia!, target.id)).toEqual([merged]);
    });

    it("that rejected one, the chair decides if another one that was adopted since contradicts it", async () => {
      const { target, months, weeks, own } = await contradicting();
      const rejected = await decide(target.id, weeks, "AGAINST");
      await adopt(target.id, months);
      await annul(rejected);
      expect(await stateOf(weeks, `state text suggestion ${CONTRADICTIONS}`)).toEqual({
        state: "IN_ORDER",
        text: own,
        suggestion: "LAPSE",
        contradictions: [contradiction(months)],
      });
    });

    it("that adopted one, all are as before, whether or not the decision took effect", async () => {
      const { target, months, weeks } = await contradicting();
      const same = await amend(kenya!, target, amended(REPLY, [["six months", "three months"]]));
      const states = async () => Promise.all([months, weeks, same].map((id) => stateOf(id, "state text reason")));
      const before = await states();
      const hidden = await vote(target.id, months, "FOR", { tallyVisibility: "HIDDEN" });
      expect(await annul(hidden)).toMatchObject({ ballot: { state: "ANNULLED" } });
      expect(await states()).toEqual(before);
      expect(await paragraphTextsOf(zambia!, target.id)).toEqual([REPLY]);

      const adopted = await vote(target.id, months, "FOR");
      const after = await states();
      expect(after.map(({ state }) => state)).toEqual(["ADOPTED", "IN_ORDER", "LAPSED"]);
      expect(await annul(adopted)).toMatchObject({ ballot: { state: "ANNULLED" } });
      expect(await states()).toEqual(before);
      expect(await paragraphTextsOf(zambia!, target.id)).toEqual([REPLY]);
    });
  });

  it("contradict each other if they move it to different places", async () => {
    const target = await propose("One.\n\nTwo.\n\nThree.\n\nFour.");
    const { currentVersion } = await recommendationOf(
      zambia!,
      target.id,
      "currentVersion { paragraphs { paragraphId } }",
    );
    const [one, two, three] = currentVersion.paragraphs.map(({ paragraphId }: any) => paragraphId);
    const move = (afterParagraphId: string) =>
      amend(kenya!, target, null, { kind: "MOVE", paragraphId: one, afterParagraphId });
    const [first, second] = [await move(two), await move(three)];
    await adopt(target.id, first);
    expect(await stateOf(second, `state suggestion ${CONTRADICTIONS}`)).toEqual({
      state: "IN_ORDER",
      suggestion: "LAPSE",
      contradictions: [{ adopted: { id: first }, phrase: null, reason: "A.1 moves the paragraph to another place." }],
    });
    expect(await rule(second, "LAPSE")).toMatchObject({ amendment: { state: "LAPSED" } });
  });
});

/** Returns a text in which each phrase is replaced. */
function amended(text: string, phrases: Phrases): string {
  return phrases.reduce((now, [from, to]) => {
    if (now.split(from).length !== 2) throw new Error(`“${from}” must be in the text once`);
    return now.replace(from, () => to);
  }, text);
}
