// Covers: platform/kernel/ domain/quotas.rules.ts
import { beforeAll, describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, postIdea, rankAndReport } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { copiedId, copyRows, RATES } from "../support/quotas.js";
import { replaceWords } from "../support/drafting.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

const server = useServer({ COMMENT_RATE: "", TEXT_QUOTA: "31" }); // the default rate, which other tests raise
let conference: TestConference;
let roundTable: OpenRoundTable;
const head = (country: string): Client => roundTable.heads.get(`head-${country}`)!;
const draft = (client: Client) =>
  client.mutate(
    "draftRecommendation",
    { agendaItemId: roundTable.agendaItemId, title: "Draft", text: "Urges action." },
    "recommendation { id }",
  );

describe("the rates", () => {
  const rateOf = (start: string): number => RATES.find(({ what }) => what.startsWith(start))!.limit;
  /** Makes the counter look as if the delegation had sent `count` mutations of this kind. */
  const setCount = (kind: string, count: number) =>
    server.sql("UPDATE rate_counter SET count = $3 WHERE round_table_id = $1 AND kind = $2", [
      roundTable.id,
      kind,
      count,
    ]);
  const TOO_FREQUENT = { code: "INVALID_STATE", reason: "TOO_FREQUENT" };
  beforeAll(async () => {
    conference = await buildConference(server, { furtherDelegates: ["ALTERNATE"] });
    roundTable = await openRoundTable(conference);
  });

  it("count the comments of a delegation exactly, without retries, and begin again after ten minutes", async () => {
    const post = (client: Client, more = {}) =>
      client.mutate("postComment", { recommendationId: roundTable.recommendationId, body: "Yes.", ...more });
    const people = [head("ke"), await conference.as("alternate-ke")];
    await expectSuccess(post(head("ke"), { idempotencyKey: "once" }));
    await setCount("comments", rateOf("comments") - 5);
    const results = await Promise.all(Array.from({ length: 8 }, (_, index) => post(people[index % 2]!)));
    expect(results.filter(({ code }) => !code)).toHaveLength(5);
    expect(await post(head("ke"))).toMatchObject({
      ...TOO_FREQUENT,
      message: expect.stringMatching(/300 comments in 10 minutes\. Try again in \d+ seconds/),
    });
    await expectSuccess(post(head("ke"), { idempotencyKey: "once" }));
    await expectSuccess(post(head("ng")));
    await expectSuccess(post(roundTable.chair));
    await server.sql("UPDATE rate_counter SET ends_at = now() WHERE round_table_id = $1", [roundTable.id]);
    await expectSuccess(post(head("ke")));
    await expectSuccess(post(head("ke")));
  });

  it("count edits as comments, and support and resolving as reactions", async () => {
    const input = { recommendationId: roundTable.recommendationId, body: "Yes." };
    const commentId = (await expectSuccess(head("gh").mutate("postComment", input, "comment { id }"))).comment.id;
    await setCount("comments", rateOf("comments") - 1);
    await expectSuccess(head("gh").mutate("editComment", { commentId, body: "No." }));
    expect(await head("gh").mutate("editComment", { commentId, body: "Perhaps." })).toMatchObject(TOO_FREQUENT);
    await expectSuccess(head("gh").mutate("resolveComment", { commentId }));
    await expectSuccess(head("ng").mutateAsRead("supportComment", { commentId, isSupported: true }));
    await setCount("commentReactions", rateOf("reactions") - 1);
    await expectSuccess(head("gh").mutate("reopenComment", { commentId }));
    expect(await head("gh").mutate("resolveComment", { commentId })).toMatchObject(TOO_FREQUENT);
    await expectSuccess(head("ng").mutate("supportComment", { commentId, isSupported: false }));
    expect(await head("ng").mutateAsRead("supportComment", { commentId, isSupported: true })).toMatchObject(
      TOO_FREQUENT,
    );
  });

  it("count texts, versions, amendments and sponsorships together", async () => {
    const own = await proposeText(head("gh"), roundTable.agendaItemId);
    const withdrawn = await proposeText(head("ng"), roundTable.agendaItemId);
    await head("ng").mutate("withdrawRecommendation", { recommendationId: withdrawn.id });
    await setCount("drafting", rateOf("texts") - 1);
    await expectSuccess(draft(head("gh")));
    const change = { recommendationId: own.id, expectedVersion: 1 };
    for (const refused of [
      draft(head("gh")),
      head("gh").mutate("reviseRecommendation", { ...change, text: "Urges more." }),
      head("gh").mutate("proposeAmendment", { ...change, kind: "DELETE", paragraphId: own.paragraphIds[2] }),
      head("gh").mutate("sponsorRecommendation", { recommendationId: roundTable.recommendationId }),
      head("gh").mutate("takeUpRecommendation", { recommendationId: withdrawn.id }),
    ])
      expect(await refused).toMatchObject(TOO_FREQUENT);
  });

  it("count ideas, their edits and support that is taken back together, but not support", async () => {
    const breakoutId = await openBreakout(roundTable.chair, roundTable.agendaItemId);
    const [own, other] = [
      await postIdea(head("gh"), breakoutId, "Ours"),
      await postIdea(head("ng"), breakoutId, "Theirs"),
    ];
    const support = (isSupported: boolean) => head("gh").mutate("supportIdea", { ideaId: other, isSupported });
    await setCount("ideas", rateOf("ideas") - 1);
    await expectSuccess(support(false));
    await expectSuccess(support(true));
    const wording = { kind: "REQUEST", body: "More", locale: "EN" };
    for (const refused of [
      support(false),
      head("gh").mutate("postIdea", { breakoutId, ...wording }),
      head("gh").mutate("editIdea", { ideaId: own, ...wording }),
    ])
      expect(await refused).toMatchObject(TOO_FREQUENT);
  });

  it("count the reports of a chair", async () => {
    const { chair, agendaItemId } = roundTable;
    await setCount("ideas", 0);
    const breakoutId = await openBreakout(chair, agendaItemId);
    const topicId = await createTopic(chair, breakoutId, "Bordres");
    await createTopic(chair, breakoutId, "Training");
    const { rankingId } = await rankAndReport(chair, [head("gh")], breakoutId, [[topicId]]);
    const report = () => chair.mutate("reportPriorities", { rankingId });
    await setCount("ideas", rateOf("ideas"));
    await expectSuccess(report());
    await expectSuccess(chair.mutate("renameIdeaTopic", { topicId, locale: "EN", title: "Borders" }));
    expect(await report()).toMatchObject(TOO_FREQUENT);
  });

  it("count changed answers to straw polls", async () => {
    const { strawPoll } = await roundTable.chair.mutate(
      "openStrawPoll",
      { agendaItemId: roundTable.agendaItemId },
      "strawPoll { id }",
    );
    const answer = (option: number) => head("gh").mutate("answerStrawPoll", { strawPollId: strawPoll.id, option });
    await expectSuccess(answer(1));
    await setCount("strawPollAnswers", rateOf("answers") - 1);
    for (const option of [2, 2]) await expectSuccess(answer(option));
    expect(await answer(1)).toMatchObject(TOO_FREQUENT);
  });

  it("count positions, and the chair's steps through a text", async () => {
    await setCount("drafting", 0);
    const { id: recommendationId, paragraphIds } = await proposeText(head("gh"), roundTable.agendaItemId);
    const amendmentId = await replaceWords(head("gh"), recommendationId, "every year", "monthly");
    const take = (stance: string) => head("gh").mutate("takePosition", { amendmentId, stance });
    const focus = (paragraphId?: string) =>
      roundTable.chair.mutate("focusParagraph", { recommendationId, paragraphId });
    for (const result of [take("OPPOSE"), focus(paragraphIds[0])]) await expectSuccess(result);
    await setCount("positions", rateOf("positions"));
    await setCount("paragraphSteps", rateOf("paragraphs"));
    for (const result of [take("SUPPORT"), focus()]) expect(await result).toMatchObject(TOO_FREQUENT);
  });

  it("count requests for the floor, also those that were withdrawn", async () => {
    const input = { agendaItemId: roundTable.agendaItemId, kind: "POINT_OF_ORDER" };
    const raiseAndWithdraw = async () => {
      const { intervention } = await expectSuccess(head("tz").mutate("requestFloor", input, "intervention { id }"));
      await expectSuccess(head("tz").mutate("withdrawRequest", { interventionId: intervention.id }));
    };
    await raiseAndWithdraw();
    await setCount("floorRequests", rateOf("requests") - 1);
    await raiseAndWithdraw();
    expect(await head("tz").mutate("requestFloor", input)).toMatchObject(TOO_FREQUENT);
  });

  it("count the requests that a chair restores after a skip", async () => {
    const { chair, agendaItemId } = roundTable;
    const skipAndRestore = async (interventionId: string) => {
      await expectSuccess(chair.mutate("skipSpeaker", { interventionId }));
      return chair.mutate("restoreIntervention", { interventionId }, "intervention { id }");
    };
    await expectSuccess(chair.mutate("openSpeakersList", { agendaItemId }));
    const request = await head("ng").mutate("requestFloor", { agendaItemId, kind: "STATEMENT" }, "intervention { id }");
    const { intervention } = await expectSuccess(skipAndRestore(request.intervention.id));
    await setCount("floorRequests", rateOf("requests"));
    expect(await skipAndRestore(intervention.id)).toMatchObject(TOO_FREQUENT);
  });

  it("count the check-ins of each person, so that a colleague can still come and vote", async () => {
    const input = { roundTableId: roundTable.id };
    const { data } = await head("ug").send("{ viewer { id } }");
    const first = `r.recorded_by = '${data.viewer.id}'`;
    await copyRows(server, "presence_record", first, [2, 2 * rateOf("check-ins") - 2], {
      id: copiedId("r.id"),
      number: "n",
    });
    await expectSuccess(head("ug").mutate("checkIn", input));
    await expectSuccess(head("ug").mutate("checkIn", input));
    await expectSuccess(head("ug").mutate("checkOut", input));
    expect(await head("ug").mutate("checkIn", input)).toMatchObject(TOO_FREQUENT);
    await expectSuccess((await conference.as("alternate-ug")).mutate("checkIn", input));
    await server.advanceClock(601);
    await expectSuccess((await conference.as("head-ug")).mutate("checkIn", input));
  });
});

it("TEXT_QUOTA sets how many texts a delegation can write", async () => {
  roundTable = await openRoundTable(await buildConference(server));
  for (let count = 0; count < 31; count += 1) await expectSuccess(draft(head("ke")));
  expect(await draft(head("ke"))).toMatchObject({
    reason: "TOO_MANY_OWN_TEXTS",
    message: expect.stringContaining("31 texts"),
  });
});
