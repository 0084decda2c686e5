// Covers: domain/documents/
import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openConsultation, submitAnswer, writeAnswer } from "../support/consultation.js";
import { downloadRows } from "../support/files.js";
import { closeWithConclusion, planAction, report } from "../support/follow-up.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { castSecretVotes, openSecretBallot } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { outsiders, people, signInViewers, type Viewers } from "../support/viewers.js";

describe("what files show to whom", () => {
  const server = useServer({});
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 3 });
    roundTable = await openRoundTable(viewers.conference);
  });

  /** Before the declaration the file has no result, also for those who can read it in the API. */
  async function expectDeclaredResult(id: string): Promise<void> {
    const query =
      "query($id: ID!) { ballot(id: $id) { declaredAt decision { outcome tally { for } } votes { choice } } }";
    for (const person of people) {
      const { ballot } = (await viewers.as[person].send(query, { id })).data;
      const rows = await downloadRows(viewers.as[person], "ballot-result", id);
      const inFile = rows && [rows[0].outcome, rows[0].for, rows.slice(1).map((row: any) => row.choice)];
      const { decision, votes } = ballot?.declaredAt ? ballot : {};
      const choices = votes ? ["NOT_VOTED", "NOT_VOTED", "FOR"] : [];
      const inApi = ballot && [decision?.outcome ?? "", String(decision?.tally?.for ?? ""), choices];
      expect([person, inFile]).toEqual([person, inApi]);
    }
  }

  it.each([
    ["RECORDED", "LIVE", "Adopted: 1 for, 0 against, 0 abstaining."],
    ["RECORDED", "TURNOUT", "Adopted: 1 for, 0 against, 0 abstaining."],
    ["SECRET", "TURNOUT", "Adopted. The counts are withheld to keep the ballot secret."],
  ])("a %s ballot with the visibility %s has its result once it is declared", async (mode, tallyVisibility, result) => {
    const { ballotId } = await openSecretBallot(roundTable, { mode, tallyVisibility });
    const inRecord = async (): Promise<string | undefined> =>
      (await downloadRows(viewers.as.observer, "summary-record", roundTable.id)).find(
        (row: any) => row.source_id === ballotId,
      )?.text;
    if (mode === "SECRET") await castSecretVotes(roundTable, ballotId, ["FOR"]);
    else await viewers.as.delegate.execute("CastVote", { ballotId, choice: "FOR" });
    for (const step of ["closeBallot", "declareDecision"]) {
      await expectDeclaredResult(ballotId);
      expect(await inRecord()).toBeUndefined();
      await expectSuccess(roundTable.chair.mutate(step, { ballotId }));
    }
    await expectDeclaredResult(ballotId);
    expect(await inRecord()).toContain(result);
  });

  it("a consensus has objections and no votes", async () => {
    const { ballotId } = await openSecretBallot(roundTable, { mode: "CONSENSUS" });
    await expectSuccess(viewers.as.delegate.mutate("objectToConsensus", { ballotId, reason: "Too early" }));
    for (const step of ["closeBallot", "declareDecision"]) await roundTable.chair.mutate(step, { ballotId });
    expect(await downloadRows(viewers.as.observer, "ballot-result", ballotId)).toMatchObject([
      { record: "RESULT", outcome: "NO_CONSENSUS", for: "" },
      { record: "OBJECTION", country_code: "ZM", text: "Too early" },
    ]);
  });

  it("the files of a round table do not exist for people who are not admitted", async () => {
    for (const kind of ["summary-record", "attendance"])
      for (const person of people) {
        const rows = await downloadRows(viewers.as[person], kind, roundTable.id);
        expect([kind, person, rows === null]).toEqual([kind, person, outsiders.includes(person)]);
      }
  });

  it("an answer to a consultation reaches its delegation, and the secretariat after the close", async () => {
    const { secretariat, delegate } = viewers.as;
    const consultationId = await openConsultation(secretariat, viewers.conference.id);
    await submitAnswer(delegate, consultationId, "=1+1");
    const readers = async (): Promise<string[]> => {
      const files = await Promise.all(
        people.map((one) => downloadRows(viewers.as[one], "internal-consultation", consultationId)),
      );
      return people.filter((_, index) => files[index]?.length > 0);
    };
    expect(await readers()).toEqual(["delegate", "alternate", "adviser"]);
    await expectSuccess(delegate.mutate("reopenAnswer", { consultationId }));
    await expectSuccess(writeAnswer(delegate, consultationId, "Never submitted.", 1));
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    expect(await readers()).toEqual(["secretariat", "delegate", "alternate", "adviser"]);
    const rows = await downloadRows(secretariat, "internal-consultation", consultationId, "fr");
    expect(rows.filter(({ record }: any) => record === "ANSWER")).toMatchObject([
      { record: "ANSWER", question: expect.stringContaining("Qu’attendez-vous"), delegation: "Zambie", text: "'=1+1" },
    ]);
    expect(await downloadRows(secretariat, "consultation", roundTable.id)).toBeNull();
  });

  it("the follow-up contains all pages of actions, but only for their audience", async () => {
    const conference = await buildConference(server, { series: "FOLLOW" });
    const conclusionId = await closeWithConclusion(server, conference.id);
    const [zambia, ...others] = await Promise.all(conference.africanHeads.slice(0, 5).map((ref) => conference.as(ref)));
    for (const audience of ["SECRETARIAT", "REGION", "ALL"])
      await report(zambia!, await planAction(zambia!, conclusionId, "Train"), audience);
    for (let count = 0; count < 20; count += 1)
      await Promise.all(others.map((head) => planAction(head, conclusionId, "Plan")));
    const reportsFor = async (ref: string, kind = "internal-follow-up"): Promise<string[]> =>
      (await downloadRows(await conference.as(ref), kind, conference.id)).map((row: any) => row.report).sort();
    expect(await reportsFor("secretariat")).toHaveLength(83);
    expect(await reportsFor("head-ug")).toEqual(["For ALL", "For REGION"]);
    expect(await reportsFor("head-ca")).toEqual(["For ALL"]);
    expect(await reportsFor("facilitator-africa")).toEqual([]);
    for (const ref of ["secretariat", "head-zm", "head-ug"])
      expect(await reportsFor(ref, "follow-up")).toEqual(["For ALL"]);
  });
});
