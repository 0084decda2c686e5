import { randomUUID } from "node:crypto";
import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { eventually } from "../support/eventually.js";
import { LiveScreen, WITHOUT_REFRESH } from "../support/live-round-table/screen.js";
import { newestOf, watchText } from "../support/live-text.js";
import { metricOf } from "../support/metrics.js";
import { followNotices, noticesOf } from "../support/notices.js";
import {
  asViceChair,
  followRoundTable,
  openBallot,
  openRoundTable,
  type OpenRoundTable,
} from "../support/open-round-table.js";
import { openPoll, openPresentation } from "../support/presentation.js";
import { rulesWith } from "../support/rules.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { change } from "../support/structure.js";
import { proposeText } from "../support/texts.js";
import { endCodesOf } from "../support/viewers.js";

const server = useServer({}, { ...WITHOUT_REFRESH, noticeRefresh: WITHOUT_REFRESH.liveQueryRefresh });
let conference: TestConference;
let table: OpenRoundTable;
let zambia: Client, observer: Client, secretariat: Client;

beforeAll(async () => {
  const rules = rulesWith({ code: "LIVE" });
  conference = await buildConference(server, { rules, africanDelegations: 7, furtherDelegates: ["ALTERNATE"] });
  table = await openRoundTable(conference);
  zambia = table.heads.get("head-zm")!;
  [observer, secretariat] = await Promise.all([conference.as("observer-africa"), conference.as("secretariat")]);
});
afterEach(async () => {
  await Promise.all([zambia, observer, secretariat, table.chair].map((client) => client.close()));
  await eventually(async () => (await metricOf(server, "subscriptions_active")) === 0);
});

const live = (fields: string, id = table.id) => `subscription { liveRoundTable(id: "${id}") { ${fields} } }`;
const resultsOf = ({ messages }: Watch) => messages.map(({ data }) => data.liveRoundTable);
const cancel = (ballotId: string) => change(table.chair, "cancelBallot", { ballotId, reason: "A test." });
const comment = (by: Client) => change(by, "postComment", { recommendationId: table.recommendationId, body: "Noted" });
const executions = () => metricOf(server, "live_query_executions_total");

async function follow(client: Client, fields: string, method: "subscribe" | "stream" = "subscribe"): Promise<Watch> {
  const watch = client[method](live(fields));
  await watch.until(1);
  return watch;
}

describe("liveRoundTable", () => {
  it("keeps all its fields equal to a query, also those of polls and of other regions", async () => {
    const screen = new LiveScreen(server, zambia, table.id, table.agendaItemId);
    const pollId = await openPoll(table.chair, await openPresentation(table.chair, table.agendaItemId));
    const delegationId = (await delegationsOf(secretariat, conference)).get("ca")!.id;
    const ballotId = await openBallot(table);
    await screen.expectCurrent("the start");
    const steps = {
      "Poll.answerCount": () => change(zambia, "answerPoll", { pollId, choices: [1] }),
      "Tally.for": () => change(zambia, "castVote", { ballotId, choice: "FOR" }),
      "CommentConnection.totalCount": () => comment(zambia),
      "Seat.isPresent": () => change(zambia, "checkOut", { roundTableId: table.id }),
      "RoundTable.presentCount": () => change(zambia, "checkIn", { roundTableId: table.id }),
      "Delegation.mayVote": () => change(secretariat, "suspendVotingRights", { delegationId, reason: "Arrears" }),
      "RoundTable.openBallots": () => cancel(ballotId),
    };
    for (const [field, step] of Object.entries(steps)) {
      await step();
      expect(await screen.expectCurrent(field)).toContain(field);
    }
  });

  it.each(["subscribe", "stream"] as const)(
    "sends a plain client whole tallies (%s), as a live text does",
    async (method) => {
      const ballotId = await openBallot(table);
      const watch = await follow(zambia, "code openBallots { tally { for } }", method);
      const text = await watchText(zambia, table.recommendationId, "ballots { id tally { for } }");
      await change(zambia, "castVote", { ballotId, choice: "FOR" });
      await Promise.all([watch.until(2), text.until(2)]);
      watch.stop();
      expect(resultsOf(watch)).toEqual(
        [0, 1].map((votes) => ({ code: "AFR", openBallots: [{ tally: { for: votes } }] })),
      );
      expect(newestOf(text).ballots).toContainEqual({ id: ballotId, tally: { for: 1 } });
      await cancel(ballotId);
    },
  );

  it("tells of secret votes only with the published turnout, also when it is executed between them", async () => {
    const ballotId = await openBallot(table, { mode: "SECRET" });
    const ballot = "turnout { voted } tally { for } outlook departedCount eligibleDelegations { hasVoted }";
    const watch = await follow(table.chair, `openBallots { ${ballot} }`);
    const { FOR } = await optionsOf(zambia, ballotId);
    for (const head of [...table.heads.values()].slice(0, 6)) {
      await castSecretVote(head, ballotId, FOR, randomUUID());
      await follow(secretariat, `openBallots { ${ballot} }`); // executes it for all staff
    }
    await cancel(ballotId);
    await watch.until(3);
    expect(resultsOf(watch).map(({ openBallots }) => openBallots[0]?.turnout.voted)).toEqual([0, 5, undefined]);
    expect(watch.messages.map(({ extensions }) => extensions.live.revision)).toEqual([1, 2, 3]);
  });

  it("sends nothing for a change that the viewer may not see, and executes nothing for unselected ideas", async () => {
    const breakoutId = await openBreakout(table.chair, table.agendaItemId);
    const watch = await follow(observer, "title agendaItems { recommendations { comments { totalCount } } }");
    const before = await executions();
    await postIdea(zambia, breakoutId, "Unselected");
    await comment(zambia);
    await eventually(async () => (await executions()) > before);
    await change(secretariat, "changeRoundTable", { roundTableId: table.id, title: "Renamed" });
    await watch.until(2);
    expect(resultsOf(watch)[1]).toEqual({ ...resultsOf(watch)[0], title: "Renamed" });
    expect((await executions()) - before).toBe(2);
  });

  it("names each field that cannot be live, and what to use instead", async () => {
    const watch = zambia.subscribe(live("room openBallots { myVote { choice } } conference { trail { __typename } }"));
    expect(await endCodesOf(watch)).toEqual(["BAD_USER_INPUT"]);
    expect(watch.messages[0].errors[0].message).toMatch(
      /RoundTable\.room .*`sittings .* Ballot\.myVote .*`myBallotEvents`.* Conference\.trail .*`conference`\.$/,
    );
    const text = await watchText(zambia, table.recommendationId, "agendaItem { roundTable { room } }");
    expect(newestOf(text).agendaItem.roundTable).toHaveProperty("room");
  });

  it("refuses outsiders and unknown ids alike, and ends with the admission", async () => {
    const guest = await conference.as("rapporteur-plenary");
    for (const id of [table.id, conference.id, randomUUID(), "1"])
      expect(await endCodesOf(guest.subscribe(live("title", id)))).toEqual(["NOT_FOUND"]);
    let watch!: Watch;
    await asViceChair(table, secretariat, guest, async () => void (watch = await follow(guest, "title")));
    expect(await endCodesOf(watch)).toEqual(["REVOKED"]);
  });
});

describe("a change of the conference", () => {
  it("takes the erased name of a former delegate from open screens", async () => {
    const { delegates } = (await delegationsOf(secretariat, conference)).get("zm")!;
    const { delegateId, participationId } = delegates.get("alternate")!;
    const note = { recommendationId: table.recommendationId, body: "Noted" };
    const { id: parentId } = (await change(table.chair, "postComment", note, "comment { id }")).comment;
    await change(await conference.as("alternate-zm"), "postComment", { ...note, parentId });
    const notices = table.chair.subscribe(
      "subscription { myNotices { notices { comment { author { displayName } } } } }",
    );
    await notices.until(1);
    await change(secretariat, "withdrawDelegate", { delegateId });
    const watch = await follow(
      zambia,
      "agendaItems { recommendations { comments { nodes { author { displayName } } } } }",
    );
    const erase = () => change(secretariat, "anonymisePerson", { participationId });
    expect(await eventsDuring(table, erase, "... on PersonRenamedEvent { participationId }")).toEqual([
      { __typename: "PersonRenamedEvent", participationId },
    ]);
    await watch.until(2);
    expect(JSON.stringify(resultsOf(watch)[1])).toContain("[anonymised]");
    await eventually(() => JSON.stringify(notices.messages).includes("[anonymised]"));
  });

  it.each(["comment", "text"])(
    "takes the notice of a comment from open screens when the %s is erased",
    async (erased) => {
      const { id: recommendationId } = await proposeText(zambia, table.agendaItemId);
      const note = { recommendationId, body: "Noted" };
      const { id: parentId } = (await change(table.chair, "postComment", note, "comment { id }")).comment;
      const notices = await followNotices(table.chair);
      const { id: commentId } = (await change(zambia, "postComment", { ...note, parentId }, "comment { id }")).comment;
      const sent = () => notices.messages.flatMap(({ data }) => data.myNotices.notices);
      await eventually(() => sent().some((notice) => notice.comment?.id === commentId));
      const { id } = sent().find((notice) => notice.comment?.id === commentId);
      await change(secretariat, "eraseText", { textId: erased === "comment" ? commentId : recommendationId });
      await eventually(() => notices.messages.some(({ data }) => data.myNotices.removedIds.includes(id)));
    },
  );

  it("takes the notice of an edited idea from open screens when the idea is erased", async () => {
    const own = await buildConference(server, { africanDelegations: 2 });
    const { chair, heads, agendaItemId } = await openRoundTable(own);
    const [author, supporter] = [...heads.values()];
    const ideaId = await postIdea(author!, await openBreakout(chair, agendaItemId), "Few boats.");
    await change(supporter!, "supportIdea", { ideaId, isSupported: true });
    await change(author!, "editIdea", { ideaId, kind: "CHALLENGE", body: "No boats.", locale: "EN" });
    const notices = await followNotices(supporter!);
    const { id } = (await noticesOf(supporter!)).find(({ kind }) => kind === "IDEA_EDITED");
    await change(await own.as("secretariat"), "eraseText", { textId: ideaId });
    await eventually(() => notices.messages.some(({ data }) => data.myNotices.removedIds.includes(id)));
    await supporter!.close();
  });

  it("reaches round tables when it opens, gets another organisation and closes", async () => {
    const planned = await buildConference(server, { state: "PLANNED", africanDelegations: 1 });
    const [conferenceId, staff] = [planned.id, await planned.as("secretariat")];
    const watch = await followRoundTable(staff, planned.roundTableIds.get("africa")!);
    const named = { conferenceId, names: [{ locale: "EN", text: "River Commission" }] };
    await change(staff, "openConference", { conferenceId });
    for (const input of [named, named]) await change(staff, "setOrganisationName", input);
    await change(staff, "closeConference", { conferenceId });
    await change(staff, "reopenConference", { conferenceId, reason: "A slip." });
    await watch.until(4);
    await staff.close();
    const types = watch.messages.map(({ data }) => data.roundTableEvents.__typename);
    expect(types).toEqual([...Array(3).fill("ConferenceChangedEvent"), "ConferenceReopenedEvent"]);
  });
});
