import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

describe("ballots and texts", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    conference = await buildConference(server, { furtherDelegates: ["ALTERNATE", "ADVISER"] });
    roundTable = await openRoundTable(conference);
  });

  const propose = async (title: string) =>
    (
      await roundTable.heads
        .get("head-zm")!
        .execute("ProposeRecommendation", { agendaItemId: roundTable.agendaItemId, title, text: "Text." })
    ).recommendation;

  it("lets no delegate and no observer open a ballot", async () => {
    const { id: recommendationId } = await propose("Only the chair");
    for (const person of [roundTable.heads.get("head-zm")!, await conference.as("observer-africa")])
      expect(await person.mutate("openBallot", { recommendationId })).toMatchObject({ code: "NOT_ENTITLED" });
  });

  it("returns the state after each mutation when one operation has several", async () => {
    const recommendation = await propose("Two mutations");
    const ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" });
    const { data } = await roundTable.chair.send(
      `mutation M($b: ID!) {
        first: closeBallot(input: { ballotId: $b }) { ... on CloseBallotSuccess { ballot { state decision { outcome } recommendation { state } } } }
        second: declareDecision(input: { ballotId: $b }) { ... on DeclareDecisionSuccess { ballot { state declaredAt recommendation { state } } } }
      }`,
      { b: ballotId },
    );
    expect(data.first.ballot).toMatchObject({
      state: "CLOSED",
      decision: { outcome: "ADOPTED" },
      recommendation: { state: "ADOPTED" },
    });
    expect(data.second.ballot).toMatchObject({ state: "DECLARED", declaredAt: expect.any(String) });
  });

  it("creates one comment when a mutation is sent several times with one idempotency key, even at the same moment", async () => {
    const head = roundTable.heads.get("head-ke")!;
    const input = { recommendationId: roundTable.recommendationId, body: "once", idempotencyKey: "c-1" };
    const results = await Promise.all([1, 2, 3, 4, 5].map(() => head.execute("PostComment", input)));
    expect(new Set(results.map((result) => result.comment.id)).size).toBe(1);
    expect(await head.execute("PostComment", { ...input, body: "another" })).toMatchObject({
      __typename: "IdempotencyConflict",
      code: "IDEMPOTENCY_CONFLICT",
    });
    const other = await roundTable.heads.get("head-zm")!.execute("PostComment", input);
    expect(other.comment.id).not.toBe(results[0].comment.id);
  });

  it("never replaces a vote through castVote: a repeated idempotency key returns the first receipt, other votes are rejected", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: (await propose("Again")).id });
    const head = roundTable.heads.get("head-ng")!;
    const colleague = await conference.as("alternate-ng");
    await colleague.execute("CheckIn", { roundTableId: roundTable.id });
    const cast = { ballotId, choice: "FOR", idempotencyKey: "v-1" };
    const first = await head.execute("CastVote", cast);
    expect(await head.execute("CastVote", cast)).toEqual(first);
    expect(await head.execute("CastVote", { ...cast, choice: "AGAINST" })).toMatchObject({
      code: "IDEMPOTENCY_CONFLICT",
    });
    expect(await head.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "ALREADY_VOTED" });
    expect(await head.execute("CastVote", { ballotId, choice: "AGAINST", idempotencyKey: "v-2" })).toMatchObject({
      code: "ALREADY_VOTED",
    });
    expect(await colleague.execute("CastVote", { ballotId, choice: "AGAINST" })).toMatchObject({
      code: "ALREADY_VOTED",
    });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    // A retry that arrives after the close still gets its receipt. A new vote is rejected.
    expect(await head.execute("CastVote", cast)).toMatchObject({ __typename: "CastVoteSuccess", castAt: first.castAt });
    expect(await roundTable.heads.get("head-gh")!.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      code: "BALLOT_CLOSED",
      closedAt: expect.any(String),
    });
  });

  it("accepts a vote only from a delegate who may vote, is checked in and expects the right mode", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: (await propose("Who may")).id });
    const choice = "FOR";
    expect(await (await conference.as("alternate-tz")).execute("CastVote", { ballotId, choice })).toMatchObject({
      code: "NOT_PRESENT",
    });
    expect(await (await conference.as("adviser1-tz")).execute("CastVote", { ballotId, choice })).toMatchObject({
      code: "NOT_ENTITLED",
    });
    expect(await roundTable.chair.execute("CastVote", { ballotId, choice })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(
      await roundTable.heads.get("head-tz")!.execute("CastVote", { ballotId, choice, expectedMode: "SECRET" }),
    ).toMatchObject({ code: "MODE_MISMATCH" });
    expect(
      await roundTable.heads.get("head-tz")!.execute("CastVote", { ballotId, choice, expectedMode: "RECORDED" }),
    ).toMatchObject({ __typename: "CastVoteSuccess" });
    await roundTable.chair.execute("CloseBallot", { ballotId });
  });

  it("replaces a vote through changeVote and keeps a record of every change", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: (await propose("Change")).id });
    const head = roundTable.heads.get("head-zm")!;
    expect(await head.mutate("changeVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "NOT_ENTITLED" });
    await head.execute("CastVote", { ballotId, choice: "FOR" });
    expect(
      await head.mutate(
        "changeVote",
        { ballotId, choice: "AGAINST" },
        "ballot { tally { for against } myVote { choice } }",
      ),
    ).toMatchObject({ ballot: { tally: { for: 0, against: 1 }, myVote: { choice: "AGAINST" } } });
    const records = await server.sql("SELECT number, choice FROM vote_record WHERE ballot_id = $1 ORDER BY number", [
      ballotId,
    ]);
    expect(records).toEqual([
      { number: 1, choice: "FOR" },
      { number: 2, choice: "AGAINST" },
    ]);
    await roundTable.chair.execute("CloseBallot", { ballotId });
    expect(await head.mutate("changeVote", { ballotId, choice: "FOR" })).toMatchObject({ code: "BALLOT_CLOSED" });
  });

  it("returns the original receipt for a late retry of a change, and keeps the newer vote", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: (await propose("Late retry")).id });
    const head = roundTable.heads.get("head-zm")!;
    const change = (choice: string, idempotencyKey: string) =>
      head.mutate("changeVote", { ballotId, choice, idempotencyKey }, "castAt ballot { myVote { choice } }");
    const first = await head.execute("CastVote", { ballotId, choice: "FOR", idempotencyKey: "k1" });
    const second = await change("AGAINST", "k2");
    await change("FOR", "k3");
    expect(await change("AGAINST", "k2")).toMatchObject({
      castAt: second.castAt,
      ballot: { myVote: { choice: "FOR" } },
    });
    expect(await change("ABSTAIN", "k2")).toMatchObject({ code: "IDEMPOTENCY_CONFLICT" });
    const again = await head.execute("CastVote", { ballotId, choice: "FOR", idempotencyKey: "k1" });
    expect(again).toMatchObject({ __typename: "CastVoteSuccess", castAt: first.castAt });
    await roundTable.chair.execute("CloseBallot", { ballotId });
  });

  it("keeps the decision of a later ballot when an earlier one without a quorum is declared", async () => {
    const recommendation = await propose("Run again");
    const leaving = [...roundTable.heads.values()].slice(3);
    const hidden = { tallyVisibility: "HIDDEN" };
    const first = await openBallot({ ...roundTable, recommendationId: recommendation.id }, hidden);
    for (const head of leaving) await head.mutate("checkOut", { roundTableId: roundTable.id });
    expect((await roundTable.chair.execute("CloseBallot", { ballotId: first })).ballot.decision.outcome).toBe(
      "NO_QUORUM",
    );
    for (const head of leaving) await head.execute("CheckIn", { roundTableId: roundTable.id });
    const second = await openBallot({ ...roundTable, recommendationId: recommendation.id }, hidden);
    await leaving[0]!.execute("CastVote", { ballotId: second, choice: "FOR" });
    await roundTable.chair.execute("CloseBallot", { ballotId: second });
    const state = async () =>
      (
        await roundTable.chair.send("query R($id: ID!) { recommendation(id: $id) { state } }", {
          id: recommendation.id,
        })
      ).data.recommendation.state as string;
    expect(await state()).toBe("UNDER_CONSIDERATION");
    expect(await roundTable.chair.execute("OpenBallot", { recommendationId: recommendation.id })).toMatchObject({
      code: "INVALID_STATE",
    });
    await roundTable.chair.mutate("declareDecision", { ballotId: second });
    expect(await state()).toBe("ADOPTED");
    await roundTable.chair.mutate("declareDecision", { ballotId: first });
    expect(await state()).toBe("ADOPTED");
  });

  it("records the same number of present delegations in the decision, the list of eligible delegations and the last event while delegates leave", async () => {
    const recommendation = await propose("Leaving");
    const ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    const heads = [...roundTable.heads.values()];
    const [closed] = await Promise.all([
      roundTable.chair.execute("CloseBallot", { ballotId }),
      ...heads.slice(0, 4).map((head) => head.mutate("checkOut", { roundTableId: roundTable.id })),
    ]);
    const [row] = (await server.sql(
      `SELECT d.present_at_close AS decided, (SELECT count(*)::int FROM ballot_eligibility e WHERE e.ballot_id = d.ballot_id AND present_at_close) AS rolled,
                (SELECT (body->>'present')::int FROM live_event e WHERE e.topic_id = $2 AND kind LIKE 'DELEGATE_CHECKED_%'
                 AND seq < (SELECT seq FROM live_event c WHERE c.topic_id = $2 AND kind = 'BALLOT_CLOSED' ORDER BY seq DESC LIMIT 1) ORDER BY seq DESC LIMIT 1) AS published
         FROM decision d WHERE d.ballot_id = $1`,
      [ballotId, roundTable.id],
    )) as { decided: number; rolled: number; published: number }[];
    expect(row).toEqual({ decided: row!.decided, rolled: row!.decided, published: row!.decided });
    expect(closed.ballot.turnout.present).toBe(row!.decided);
    for (const head of heads) await head.execute("CheckIn", { roundTableId: roundTable.id });
  });

  it("returns the viewer and their round tables together with the sign-in", async () => {
    const { data, errors } = await server
      .client()
      .send(
        `mutation S($code: String!) { signIn(input: { accessCode: $code }) { ... on SignInSuccess { accessToken viewer { displayName facilitatedRoundTables { id } participations { conference { roundTables { id } } } } } } }`,
        { code: conference.codes.get("facilitator-africa") },
      );
    expect(errors).toBeUndefined();
    expect(data.signIn.viewer.facilitatedRoundTables).toEqual([{ id: roundTable.id }]);
  });

  it("closes a ballot at closesAt, by the database's clock, and rejects later votes", async () => {
    const closesAt = new Date(Date.now() + 60_000).toISOString();
    const ballotId = await openBallot(
      { ...roundTable, recommendationId: (await propose("Scheduled")).id },
      { closesAt },
    );
    await roundTable.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "FOR" });
    await server.advanceClock(61);
    expect(await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      code: "BALLOT_CLOSED",
      closedAt: closesAt,
    });
    const ballot = async (): Promise<any> => {
      const query = "query B($b: ID!) { ballot(id: $b) { state closedAt decision { outcome } } }";
      return (await roundTable.chair.send(query, { b: ballotId })).data.ballot;
    };
    await eventually(async () => (await ballot()).state === "CLOSED");
    expect(await ballot()).toEqual({ state: "CLOSED", closedAt: closesAt, decision: { outcome: "ADOPTED" } });
  });

  it("does not count a cancelled ballot, and allows another one on the text", async () => {
    const recommendation = await propose("Cancelled");
    const ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    await roundTable.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "FOR" });
    expect(await roundTable.chair.execute("OpenBallot", { recommendationId: recommendation.id })).toMatchObject({
      code: "BALLOT_ALREADY_OPEN",
    });
    expect(
      await roundTable.chair.mutate(
        "cancelBallot",
        { ballotId, reason: "Wrong text on the screen." },
        "ballot { state cancelReason tally { for } decision { outcome } }",
      ),
    ).toMatchObject({ ballot: { state: "CANCELLED", tally: null, decision: null } });
    expect(await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      code: "BALLOT_CLOSED",
    });
    const again = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    expect((await roundTable.chair.execute("CloseBallot", { ballotId: again })).ballot.decision.outcome).toBe(
      "NOT_ADOPTED",
    );
  });

  it("requires the quorum when a ballot opens and again when it closes", async () => {
    const recommendation = await propose("Quorum");
    const [one, two, three, four] = [...roundTable.heads.values()];
    const leave = (head: typeof one) => head!.mutate("checkOut", { roundTableId: roundTable.id });
    const alternate = await conference.as("alternate-ng");
    await alternate.mutate("checkOut", { roundTableId: roundTable.id });
    const ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    for (const head of [one, two, three]) await leave(head);
    await four!.execute("CastVote", { ballotId, choice: "FOR" });
    const closed = await roundTable.chair.execute("CloseBallot", { ballotId });
    expect(closed.ballot).toMatchObject({ turnout: { present: 3 }, decision: { outcome: "NO_QUORUM" } });
    expect(await roundTable.chair.execute("OpenBallot", { recommendationId: recommendation.id })).toMatchObject({
      code: "QUORUM_NOT_MET",
      message: expect.stringContaining("1 more must check in"),
    });
    for (const head of [one, two, three]) await head!.execute("CheckIn", { roundTableId: roundTable.id });
    expect(await roundTable.chair.execute("OpenBallot", { recommendationId: recommendation.id })).toMatchObject({
      __typename: "OpenBallotSuccess",
    });
    const { data } = await roundTable.chair.run("Room", { roundTableId: roundTable.id });
    const ballot = data.roundTable.agendaItems[0].recommendations
      .find((one: any) => one.id === recommendation.id)
      .ballots.at(-1);
    await roundTable.chair.execute("CloseBallot", { ballotId: ballot.id });
  });

  it("lets the sponsor revise a text until a ballot opens, keeps all versions and rejects outdated edits", async () => {
    const recommendation = await propose("Versions");
    const sponsor = roundTable.heads.get("head-zm")!;
    const revise = { recommendationId: recommendation.id, expectedVersion: 1, text: "Better text." };
    expect(await roundTable.heads.get("head-ke")!.mutate("reviseRecommendation", revise)).toMatchObject({
      code: "NOT_ENTITLED",
    });
    expect(
      await sponsor.mutate(
        "reviseRecommendation",
        revise,
        "recommendation { currentVersion { number text } versions { number text } }",
      ),
    ).toMatchObject({
      recommendation: {
        currentVersion: { number: 2, text: "Better text." },
        versions: [
          { number: 1, text: "Text." },
          { number: 2, text: "Better text." },
        ],
      },
    });
    expect(await sponsor.mutate("reviseRecommendation", revise)).toMatchObject({ code: "STALE_VERSION" });
    const ballotId = await openBallot({ ...roundTable, recommendationId: recommendation.id }, { expectedVersion: 2 });
    expect(await sponsor.mutate("reviseRecommendation", { ...revise, expectedVersion: 2 })).toMatchObject({
      reason: "TEXT_PUT_TO_VOTE",
    });
    expect(await sponsor.mutate("withdrawRecommendation", { recommendationId: recommendation.id })).toMatchObject({
      code: "INVALID_STATE",
    });
    await roundTable.chair.execute("CloseBallot", { ballotId });
  });

  it("lets the plenary vote only on texts in all working languages, and marks the texts that it adopts as endorsed", async () => {
    const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
    const secretariat = await conference.as("secretariat");
    const { recommendationId } = plenary;
    expect(await plenary.chair.execute("OpenBallot", { recommendationId })).toMatchObject({
      code: "LANGUAGE_GATE_CLOSED",
      message: expect.stringContaining("AR, FR, ES"),
    });
    const file = (locale: string, isConformed: boolean) =>
      secretariat.mutate("fileTranslation", {
        recommendationId,
        expectedVersion: 1,
        locale,
        text: `Text ${locale}`,
        isConformed,
      });
    for (const locale of ["AR", "FR"]) await file(locale, true);
    await file("ES", false);
    expect(await plenary.chair.execute("OpenBallot", { recommendationId })).toMatchObject({
      code: "LANGUAGE_GATE_CLOSED",
      message: expect.stringContaining("Missing: ES."),
    });
    await file("ES", true);
    expect(await file("ES", false)).toMatchObject({ code: "INVALID_STATE" });
    const ballotId = await openBallot(plenary);
    await plenary.heads.get("head-ca")!.execute("CastVote", { ballotId, choice: "FOR" });
    const { data } = await plenary.chair.send(
      "mutation M($b: ID!) { closeBallot(input: { ballotId: $b }) { ... on CloseBallotSuccess { ballot { recommendation { state symbol } } } } }",
      { b: ballotId },
    );
    expect(data.closeBallot.ballot.recommendation).toEqual({
      state: "ENDORSED",
      symbol: `${conference.series}/1/PL/R.1`,
    });
    const inState = async (state: string): Promise<object[]> => {
      const query = `query($id: ID!) { conference(id: $id) { recommendations(filterBy: { state: ${state} }) { nodes { id state } } } }`;
      return (await secretariat.send(query, { id: conference.id })).data.conference.recommendations.nodes;
    };
    expect(await inState("ENDORSED")).toEqual([{ id: recommendationId, state: "ENDORSED" }]);
    expect(await inState("ADOPTED")).not.toContainEqual(expect.objectContaining({ id: recommendationId }));
  });
});
