import { describe, expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { openMotion, proposeStructuredText, voteAndDeclare } from "../support/motions.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
const REFUSED = { code: "INVALID_STATE", reason: "NO_ELIGIBLE_DELEGATION" };

async function sitting(options: { rules?: object } = {}) {
  const conference = await buildConference(server, { africanDelegations: 3, ...options });
  const roundTable = await openRoundTable(conference);
  const setAll = (columns: string) =>
    server.sql(`UPDATE delegation SET ${columns} WHERE conference_id = $1`, [conference.id]);
  const textState = async (): Promise<string> =>
    (await recommendationOf(roundTable.chair, roundTable.recommendationId, "state")).state;
  return { ...roundTable, conference, setAll, textState, secretariat: await conference.as("secretariat") };
}

describe("a round table in which no delegation may vote", () => {
  it("opens no ballot on a text, an amendment or a motion, and agrees nothing", async () => {
    const table = await sitting();
    const { chair, recommendationId, heads } = table;
    const other = await proposeStructuredText(table);
    const amendmentId = await replaceWords(heads.get("head-ke")!, other.id, "rosters", "plans");
    await table.setAll("credentials = 'PENDING'");
    for (const mode of ["CONSENSUS", "RECORDED", "ROLL_CALL", "SECRET"])
      expect(await chair.mutate("openBallot", { recommendationId, mode })).toMatchObject(REFUSED);
    expect(await chair.mutate("openMotion", { recommendationId, kind: "NO_ACTION" })).toMatchObject(REFUSED);
    expect(await chair.mutate("openBallot", { recommendationId: other.id, amendmentId })).toMatchObject(REFUSED);
    expect(await chair.mutate("agreeAmendment", { amendmentId })).toMatchObject(REFUSED);
    expect(await server.sql("SELECT FROM ballot WHERE round_table_id = $1", [table.id])).toEqual([]);
    expect(await table.textState()).toBe("PROPOSED");
  });

  it("names the pending credentials to the chair, and opens once a quorum of them is accepted", async () => {
    const table = await sitting();
    const input = { recommendationId: table.recommendationId };
    await table.setAll("credentials = CASE country_code WHEN 'NG' THEN 'REJECTED' ELSE 'PENDING' END");
    const { data } = await table.chair.send(
      "mutation ($input: OpenBallotInput!) { openBallot(input: $input) { ... on DomainError { message objects { id } } } }",
      { input },
    );
    const { message, objects } = data.openBallot;
    expect(message).toMatch(/pending: Kenya, Zambia\. .*acceptCredentials/);
    expect(objects).toHaveLength(2);
    const outsider = await table.conference.as("head-ca");
    expect(await outsider.mutate("openBallot", input)).toMatchObject({ code: "NOT_FOUND" });
    await table.secretariat.mutate("acceptCredentials", {
      delegationIds: objects.map(({ id }) => id),
      reason: "In order.",
    });
    await openBallot(table);
  });

  it("opens no further round after all voting rights were suspended", async () => {
    const table = await sitting({ rules: rulesWith({ code: "TIES", rounds: { maximum: 2, after: ["TIE"] } }) });
    await voteAndDeclare(table, await openBallot(table, { mode: "RECORDED" }), ["FOR", "AGAINST"]);
    await table.setAll("voting_suspended = true");
    expect(await table.chair.mutate("openBallot", { recommendationId: table.recommendationId })).toMatchObject({
      ...REFUSED,
      message: expect.stringContaining("restoreVotingRights"),
    });
  });
});

describe("a ballot that an earlier release opened without an eligible delegation", () => {
  /** The hashes of a decision cover the list, so they go with it. */
  const emptyList = (ballotId: string) =>
    server.sql(`DO $$ BEGIN
      SET LOCAL session_replication_role = replica;
      DELETE FROM ballot_eligibility WHERE ballot_id = '${ballotId}';
      UPDATE decision SET eligible = 0, counting_version = 2, roll_hash = NULL, proof_hash = NULL WHERE ballot_id = '${ballotId}';
    END $$`);

  it("cannot be closed, but cancelled", async () => {
    const table = await sitting();
    const ballotId = await openBallot(table, { mode: "CONSENSUS", tallyVisibility: "LIVE" });
    await emptyList(ballotId);
    expect(await table.chair.mutate("closeBallot", { ballotId })).toMatchObject({ reason: "BALLOT_LIST_EMPTY" });
    await expectSuccess(table.chair.mutate("cancelBallot", { ballotId, reason: "Nobody may vote." }));
    await openBallot(table);
  });

  it("is cancelled at its scheduled close", async () => {
    const table = await sitting();
    const { ballotId } = await openMotion(table, table.recommendationId, null, { mode: "SECRET" });
    await emptyList(ballotId);
    await expectSuccess(table.chair.mutate("extendBallot", { ballotId, seconds: 60 }));
    await server.advanceClock(61);
    const ended = () => server.sql("SELECT state FROM ballot WHERE id = $1 AND closed_at IS NOT NULL", [ballotId]);
    await eventually(async () => (await ended()).length > 0);
    expect(await ended()).toEqual([{ state: "CANCELLED" }]);
    expect(await verifiedTrail(server, table.conference.id)).toMatchObject({ findings: [] });
  });

  it.each([
    ["CONSENSUS", "HIDDEN"],
    ["CONSENSUS", "LIVE"],
    ["RECORDED", "TURNOUT"],
  ])("cannot be declared, but annulled (%s, %s)", async (mode, tallyVisibility) => {
    const table = await sitting();
    const ballotId = await openBallot(table, { mode, tallyVisibility });
    await table.chair.mutate("closeBallot", { ballotId });
    await emptyList(ballotId);
    expect(await table.chair.mutate("declareDecision", { ballotId })).toMatchObject({ reason: "BALLOT_LIST_EMPTY" });
    await expectSuccess(table.chair.mutate("proposeAnnulment", { ballotId, reason: "Nobody could vote." }));
    await expectSuccess(table.secretariat.mutate("confirmAnnulment", { ballotId }));
    expect(await table.textState()).toBe("UNDER_CONSIDERATION");
    await openBallot(table);
  });

  it("does not keep the conclusions from being published", async () => {
    const { conference, secretariat } = await sitting();
    const plenary = await openRoundTable(conference, "plenary");
    for (const locale of ["AR", "FR", "ES"]) {
      const { recommendationId } = plenary;
      await secretariat.mutate("fileTranslation", {
        recommendationId,
        expectedVersion: 1,
        locale,
        text: locale,
        isConformed: true,
      });
    }
    const ballotId = await openBallot(plenary, { mode: "CONSENSUS", tallyVisibility: "HIDDEN" });
    await plenary.chair.mutate("closeBallot", { ballotId });
    const input = { conferenceId: conference.id };
    await secretariat.mutate("arrangeConclusions", {
      ...input,
      preamble: [],
      expectedVersion: 0,
      recommendationIds: [],
    });
    expect(await secretariat.mutate("publishConclusions", input)).toMatchObject({ reason: "DECISION_NOT_DECLARED" });
    await emptyList(ballotId);
    await expectSuccess(secretariat.mutate("publishConclusions", input));
  });

  it("gets a note in the recount, which still succeeds", async () => {
    const table = await sitting();
    const ballotId = await openBallot(table, { mode: "CONSENSUS" });
    await voteAndDeclare(table, ballotId, []);
    await emptyList(ballotId);
    expect(await runCommand(server, "recount", [table.conference.id])).toMatchObject({
      code: 0,
      out: expect.stringContaining(`${ballotId} note: No delegation was eligible`),
    });
  });
});
