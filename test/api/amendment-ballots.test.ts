import { createHash } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference, type TestConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const FIELDS =
  "id symbol state currentVersion { number hash paragraphs { paragraphId text } } amendments { symbol state reason }";

describe("a ballot on an amendment", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 4 });
    roundTable = await openRoundTable(conference);
  });

  const head = (code: string) => roundTable.heads.get(`head-${code}`)!;
  const readText = (recommendationId: string) => recommendationOf(roundTable.chair, recommendationId, FIELDS);

  /** Proposes a text of three paragraphs, and amendments that the chair rules in order. */
  const propose = async (...amendments: ((paragraphIds: string[]) => object)[]) => {
    const input = { agendaItemId: roundTable.agendaItemId, title: "Text", text: "One.\n\nTwo.\n\nThree." };
    const { recommendation } = await head("zm").mutate("proposeRecommendation", input, `recommendation { ${FIELDS} }`);
    const { id, symbol, currentVersion } = recommendation;
    const paragraphIds: string[] = currentVersion.paragraphs.map((one: any) => one.paragraphId);
    const amendmentIds: string[] = [];
    for (const amendment of amendments) amendmentIds.push(await amend(id, amendment(paragraphIds)));
    return { id, symbol, paragraphIds, amendmentIds };
  };
  /** Proposes an amendment. The chair rules it in order unless `isRuled` is false. Returns its id. */
  const amend = async (recommendationId: string, change: object, isRuled = true): Promise<string> => {
    const input = { recommendationId, expectedVersion: 1, ...change };
    const answer = await head("ke").mutate("proposeAmendment", input, "amendment { id }");
    if (!answer.amendment) throw new Error(JSON.stringify(answer));
    const amendmentId = answer.amendment.id as string;
    if (isRuled) await roundTable.chair.mutate("ruleOnAmendment", { amendmentId, isInOrder: true });
    return amendmentId;
  };
  const open = (recommendationId: string, amendmentId?: string, terms: object = {}) =>
    roundTable.chair.mutate(
      "openBallot",
      { recommendationId, amendmentId, ...terms },
      "ballot { id question subjectHash amendment { state } } warnings",
    );
  /** Casts votes by country and closes the ballot. */
  const vote = async (ballotId: string, choices: Record<string, string>) => {
    for (const [code, choice] of Object.entries(choices)) await head(code).execute("CastVote", { ballotId, choice });
    return roundTable.chair.mutate(
      "closeBallot",
      { ballotId },
      `ballot { decision { outcome recount { isConsistent findings { check } } } recommendation { ${FIELDS} } }`,
    );
  };

  it("creates a new version of the text when the amendment is adopted, and lets amendments that contradict it lapse", async () => {
    const { id, amendmentIds } = await propose(
      ([, two]) => ({ kind: "REPLACE", paragraphId: two, text: "Two, in other words." }),
      ([, two]) => ({ kind: "DELETE", paragraphId: two }),
    );
    const { ballot } = await open(id, amendmentIds[1]);
    expect((await vote(ballot.id, { zm: "FOR", ke: "FOR", ng: "AGAINST" })).ballot).toMatchObject({
      decision: { outcome: "ADOPTED", recount: { isConsistent: true, findings: [] } },
      recommendation: {
        state: "UNDER_CONSIDERATION",
        currentVersion: { number: 2, paragraphs: [{ text: "One." }, { text: "Three." }] },
        amendments: [{ state: "LAPSED" }, { state: "ADOPTED" }],
      },
    });
  });

  it("must be decided and declared before a ballot on the whole text can open", async () => {
    const { id, amendmentIds } = await propose(
      ([one]) => ({ kind: "DELETE", paragraphId: one }),
      ([one]) => ({ kind: "REPLACE", paragraphId: one, text: "Uno." }),
    );
    expect(await open(id)).toMatchObject({
      code: "INVALID_STATE",
      reason: "AMENDMENTS_PENDING",
      objects: amendmentIds.map((amendmentId) => ({ __typename: "Amendment", id: amendmentId })),
      message: expect.stringMatching(/Amendments are decided first\. Not settled yet: \S+\/A\.1, \S+\/A\.2\./),
    });
    const { ballot } = await open(id, amendmentIds[0]);
    await vote(ballot.id, { zm: "FOR" });
    expect(await open(id)).toMatchObject({ code: "INVALID_STATE", message: expect.stringContaining("Declare") });
    await roundTable.chair.mutate("declareDecision", { ballotId: ballot.id });
    const whole = await open(id);
    expect(whole.warnings).toEqual([]);
    expect((await vote(whole.ballot.id, { zm: "FOR" })).ballot.recommendation.state).toBe("ADOPTED");
  });

  it("states the amendment in its question and by its hash, warns if another amendment comes first, and can be cancelled", async () => {
    const { id, symbol, amendmentIds } = await propose(
      ([, two]) => ({ kind: "REPLACE", paragraphId: two, text: "Two, in other words." }),
      ([, two]) => ({ kind: "DELETE", paragraphId: two }),
    );
    expect(symbol).toMatch(new RegExp(`^${conference.series}/1/AFR/R\\.\\d+$`));
    const { ballot, warnings } = await open(id, amendmentIds[0]);
    expect(ballot).toMatchObject({
      question: `Shall ${symbol}/A.1, an amendment to “Text”, be adopted?`,
      amendment: { state: "PUT_TO_VOTE" },
    });
    expect(warnings).toEqual([expect.stringContaining("A.2 comes first.")]);
    const { data } = await roundTable.chair.send("query B($id: ID!) { ballot(id: $id) { subject subjectHash } }", {
      id: ballot.id,
    });
    const { subject, subjectHash } = data.ballot;
    expect(subjectHash).toBe(ballot.subjectHash);
    expect(createHash("sha256").update(subject).digest("hex")).toBe(subjectHash);
    expect(JSON.parse(subject)).toMatchObject({ kind: "REPLACE", text: "Two, in other words." });
    expect(await open(id, amendmentIds[1])).toMatchObject({ code: "BALLOT_ALREADY_OPEN" });
    await roundTable.chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "The other one first." });
    expect((await readText(id)).amendments[0].state).toBe("IN_ORDER");
  });

  it("rejects an amendment without a majority, but leaves it in order if only consensus failed", async () => {
    const { id, amendmentIds } = await propose(([one]) => ({ kind: "REPLACE", paragraphId: one, text: "Uno." }));
    const consensus = await open(id, amendmentIds[0], { mode: "CONSENSUS" });
    await head("ng").mutate("objectToConsensus", { ballotId: consensus.ballot.id });
    expect((await readText(id)).amendments[0].state).toBe("IN_ORDER");
    const { ballot } = await open(id, amendmentIds[0]);
    expect((await vote(ballot.id, { zm: "AGAINST", ke: "FOR" })).ballot.recommendation).toMatchObject({
      currentVersion: { number: 1 },
      amendments: [{ state: "REJECTED" }],
    });
  });

  it("changes neither the text nor the amendment before its decision is declared, if the tally is hidden", async () => {
    const { id, amendmentIds } = await propose(([one]) => ({ kind: "REPLACE", paragraphId: one, text: "Uno." }));
    const { ballot } = await open(id, amendmentIds[0], { tallyVisibility: "HIDDEN" });
    await vote(ballot.id, { zm: "FOR" });
    expect(await readText(id)).toMatchObject({ currentVersion: { number: 1 }, amendments: [{ state: "PUT_TO_VOTE" }] });
    expect(await open(id)).toMatchObject({ code: "INVALID_STATE" });
    await roundTable.chair.mutate("declareDecision", { ballotId: ballot.id });
    expect(await readText(id)).toMatchObject({ currentVersion: { number: 2 }, amendments: [{ state: "ADOPTED" }] });
  });

  it("can be annulled if it rejected or adopted the amendment, which is then in order again", async () => {
    const secretariat = await conference.as("secretariat");
    const { id, amendmentIds } = await propose(([one]) => ({ kind: "REPLACE", paragraphId: one, text: "Uno." }));
    const annul = async (ballotId: string) => {
      await roundTable.chair.mutate("proposeAnnulment", { ballotId, reason: "Counted with the wrong hall." });
      return secretariat.mutate("confirmAnnulment", { ballotId }, "ballot { state }");
    };
    const rejected = await open(id, amendmentIds[0]);
    await vote(rejected.ballot.id, { zm: "AGAINST" });
    expect(await annul(rejected.ballot.id)).toMatchObject({ ballot: { state: "ANNULLED" } });
    expect((await readText(id)).amendments[0].state).toBe("IN_ORDER");
    const adopted = await open(id, amendmentIds[0]);
    await vote(adopted.ballot.id, { zm: "FOR" });
    expect(await annul(adopted.ballot.id)).toMatchObject({ ballot: { state: "ANNULLED" } });
    expect((await readText(id)).amendments[0].state).toBe("IN_ORDER");
    const { amendments } = await recommendationOf(
      roundTable.chair,
      id,
      "amendments { ballots { state supersedes { id } } }",
    );
    expect(amendments[0].ballots).toEqual([
      { state: "ANNULLED", supersedes: null },
      { state: "ANNULLED", supersedes: { id: rejected.ballot.id } },
    ]);
  });

  it("cannot be opened for an amendment to another text", async () => {
    const [one, other] = await Promise.all([propose(([first]) => ({ kind: "DELETE", paragraphId: first })), propose()]);
    expect(await open(other.id, one.amendmentIds[0])).toMatchObject({ code: "NOT_FOUND" });
  });

  it.each(["withdrawn", "ruled out of order"])(
    "on a sub-amendment prevents the amendment that it changes from being %s",
    async (ending) => {
      const isWithdrawn = ending === "withdrawn";
      const { id, paragraphIds } = await propose();
      const change = { kind: "REPLACE", paragraphId: paragraphIds[0], text: "Uno uno uno." };
      const parentId = await amend(id, change, isWithdrawn);
      const subAmendmentId = await amend(id, { kind: "REPLACE", parentId, text: "Tres." });
      const { ballot } = await open(id, subAmendmentId);
      const attempt = isWithdrawn
        ? head("ke").mutate("withdrawAmendment", { amendmentId: parentId })
        : roundTable.chair.mutate("ruleOnAmendment", {
            amendmentId: parentId,
            isInOrder: false,
            reason: "Beside the point.",
          });
      expect(await attempt).toMatchObject({
        code: "INVALID_STATE",
        message: expect.stringContaining("put to the vote"),
      });
      expect((await vote(ballot.id, { zm: "FOR" })).ballot.decision.outcome).toBe("ADOPTED");
      expect(await roundTable.chair.mutate("declareDecision", { ballotId: ballot.id })).toMatchObject({
        __typename: "DeclareDecisionSuccess",
      });
    },
  );

  it("does not change the result of a later ballot on the same amendment when it is annulled", async () => {
    const secretariat = await conference.as("secretariat");
    const { id, amendmentIds } = await propose(([one]) => ({ kind: "REPLACE", paragraphId: one, text: "Uno." }));
    const first = (await open(id, amendmentIds[0], { mode: "CONSENSUS" })).ballot.id;
    await head("ng").mutate("objectToConsensus", { ballotId: first });
    const later = (await open(id, amendmentIds[0])).ballot.id;
    await roundTable.chair.mutate("proposeAnnulment", { ballotId: first, reason: "Put by mistake." });
    const annul = () => secretariat.mutate("confirmAnnulment", { ballotId: first }, "ballot { state }");
    expect(await annul()).toMatchObject({ code: "INVALID_STATE" });
    await vote(later, { zm: "AGAINST" });
    await roundTable.chair.mutate("declareDecision", { ballotId: later });
    expect(await annul()).toMatchObject({ ballot: { state: "ANNULLED" } });
    expect((await readText(id)).amendments[0].state).toBe("REJECTED");
    expect((await open(id)).ballot).toBeDefined();
  });

  it.each([
    ["hidden", { tallyVisibility: "HIDDEN" }],
    ["secret", { mode: "SECRET", tallyVisibility: "LIVE" }],
  ])("does not reveal, through the result of proposeAmendment, whether a %s ballot had a quorum", async (_, terms) => {
    for (const leaving of [[], ["ke", "ng", "gh"]]) {
      const { id, paragraphIds } = await propose();
      const { ballot } = await open(id, undefined, terms);
      for (const code of leaving) await head(code).mutate("checkOut", { roundTableId: roundTable.id });
      const closed = await roundTable.chair.mutate(
        "closeBallot",
        { ballotId: ballot.id },
        "ballot { decision { outcome } }",
      );
      expect(closed.ballot.decision.outcome).toBe(leaving.length > 0 ? "NO_QUORUM" : "NOT_ADOPTED");
      for (const code of leaving) await head(code).mutate("checkIn", { roundTableId: roundTable.id });
      const change = { recommendationId: id, expectedVersion: 1, kind: "DELETE", paragraphId: paragraphIds[0] };
      expect(await head("zm").mutate("proposeAmendment", change)).toMatchObject({
        code: "INVALID_STATE",
        message: "A ballot is closed. Its decision must be declared first.",
      });
    }
  });
});
