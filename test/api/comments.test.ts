import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { eventually } from "../support/eventually.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { withLock } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { buildStructure, change } from "../support/structure.js";
import { PARAGRAPHS, proposeText, recommendationOf, type TestText } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let [zambia, kenya, kenyanAdviser, nigeria, observer, secretariat] = [] as Client[];

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3, furtherDelegates: ["ADVISER"] });
  africa = await openRoundTable(conference);
  const refs = ["head-zm", "head-ke", "adviser-ke", "head-ng", "observer-africa", "secretariat"];
  [zambia, kenya, kenyanAdviser, nigeria, observer, secretariat] = await Promise.all(refs.map(conference.as));
});

const newText = (): Promise<TestText> => proposeText(zambia!, africa.agendaItemId);
const tryPost = (client: Client, text: TestText, input: object = {}) =>
  client.mutate("postComment", { recommendationId: text.id, body: "Noted.", ...input }, "comment { id }");
const post = async (client: Client, text: TestText, input: object = {}): Promise<string> =>
  (await expectSuccess(tryPost(client, text, input))).comment.id;

async function read(id: string, fields: string, client: Client = africa.chair): Promise<any> {
  const { data, errors } = await client.send(`query ($id: ID!) { node(id: $id) { ... on Comment { ${fields} } } }`, {
    id,
  });
  expect(errors).toBeUndefined();
  return data.node;
}

async function delegationIdOf(client: Client): Promise<string> {
  const { data } = await client.send("{ viewer { participations { delegation { id } } } }");
  return data.viewer.participations[0].delegation.id;
}

describe("a comment on a paragraph", () => {
  it("stays among the latest on the paragraph in focus, however many follow on others", async () => {
    const text = await newText();
    const [, , focused, other] = text.paragraphIds;
    const latest = async (client: Client): Promise<string> => {
      const { data } = await client.send(`{ roundTable(id: "${africa.id}") { focus { latestComments { body } } } }`);
      return data.roundTable.focus.latestComments.map(({ body }) => body).join(" ");
    };
    const parentId = await post(kenya!, text, { paragraphId: focused, body: "own", audience: "PUBLIC" });
    await post(zambia!, text, { parentId, body: "reply", audience: "PUBLIC" });
    await post(zambia!, text, { body: "whole", audience: "BODY" });
    await change(zambia!, "withdrawComment", { commentId: await post(zambia!, text, { paragraphId: focused }) });
    await post(zambia!, text, { parentId: await post(nigeria!, text, { paragraphId: other, body: "1" }), body: "2" });
    for (const body of ["3", "4", "5"]) await post(nigeria!, text, { paragraphId: other, body });

    await change(africa.chair, "focusParagraph", { recommendationId: text.id, paragraphId: focused });
    expect([await latest(kenya!), await latest(observer!)]).toEqual(["own reply whole", "own reply"]);
    await change(africa.chair, "focusParagraph", { recommendationId: text.id });
    expect(await latest(kenya!)).toBe("1 2 3 4 5");
    await change(africa.chair, "endFocus", { roundTableId: africa.id });
  });

  it("follows the paragraph through versions, and keeps its quotation when the words or the paragraph are gone", async () => {
    const text = await newText();
    const [, , access, share, report] = text.paragraphIds;
    const ids = [
      await post(kenya!, text, { paragraphId: access, quote: "frontline officers", quoteStart: 16, locale: "FR" }),
      await post(kenya!, text, { paragraphId: share, quote: "every year" }),
      await post(kenya!, text, { paragraphId: share }),
      await post(kenya!, text, { paragraphId: report, quote: "a report" }),
      await post(kenya!, text),
    ];
    expect(await read(ids[0]!, "paragraphId quote quoteLocale quoteStart locale anchorState")).toEqual({
      paragraphId: access,
      quote: "frontline officers",
      quoteLocale: "EN",
      quoteStart: 16,
      locale: "FR",
      anchorState: "PRESENT",
    });
    const paragraphs = [
      { kind: "OPERATIVE", text: "Recommends that frontline officers have access to all databases." },
      { kind: "OPERATIVE", text: "Invites member countries to share their experience." },
    ];
    const revision = { recommendationId: text.id, expectedVersion: 1, paragraphs };
    await expectSuccess(zambia!.mutate("reviseRecommendation", revision));
    // Somebody who was still reading the first version loses nothing.
    await post(kenya!, text, { paragraphId: report, quote: "progress" });
    const { comments } = await recommendationOf(kenya!, text.id, "comments { edges { node { quote anchorState } } }");
    expect(comments.edges.map(({ node }: any) => [node.quote, node.anchorState])).toEqual([
      ["frontline officers", "PRESENT"],
      ["every year", "WORDS_GONE"],
      [null, "PRESENT"],
      ["a report", "PARAGRAPH_GONE"],
      [null, null],
      ["progress", "PARAGRAPH_GONE"],
    ]);
  });

  it("stays on the very words that it quoted, if they occur twice", async () => {
    const text = await newText();
    let expectedVersion = 1;
    const revise = (words: string) => {
      const paragraphs = PARAGRAPHS.with(3, { kind: "OPERATIVE", text: words } as never);
      const input = { recommendationId: text.id, expectedVersion: expectedVersion++, paragraphs };
      return expectSuccess(zambia!.mutate("reviseRecommendation", input));
    };
    const twice = "Invites member countries to meet every year and to share their experience every year.";
    const longer = twice.replace("to meet", "and all their bureaus, wherever they are, to meet");
    const [first, second] = [twice.indexOf("every"), twice.lastIndexOf("every")];
    const quote = (quoteStart: number) =>
      post(kenya!, text, { paragraphId: text.paragraphIds[3], quote: "every year", quoteStart });
    await revise(twice);
    const ids = [await quote(first), await quote(second)];
    await revise(longer);
    // Its author was still reading the earlier version.
    ids.push(await quote(second));
    const places = () =>
      Promise.all(ids.map(async (id) => Object.values(await read(id, "anchorState currentQuoteStart"))));
    const last = ["PRESENT", longer.lastIndexOf("every")];
    expect(await places()).toEqual([["PRESENT", longer.indexOf("every")], last, last]);
    await revise(twice.replace(/every year\.$/, "often."));
    const gone = ["WORDS_GONE", null];
    expect(await places()).toEqual([["PRESENT", first], gone, gone]);
  });

  it("quotes a translation, and is refused with words or a paragraph that the text does not have", async () => {
    const [text, other] = [await newText(), await newText()];
    const paragraphId = text.paragraphIds[4]!;
    const paragraphs = text.paragraphIds.map((id) => ({
      paragraphId: id,
      text: "Demande un rapport sur les progrès.",
    }));
    const translation = { recommendationId: text.id, expectedVersion: 1, locale: "FR", isConformed: false, paragraphs };
    await expectSuccess(secretariat!.mutate("fileTranslation", translation));
    const parentId = await post(kenya!, text, { paragraphId, quote: "les progre\u0300s" });
    expect(await read(parentId, "quote quoteLocale anchorState")).toEqual({
      quote: "les progrès",
      quoteLocale: "FR",
      anchorState: "PRESENT",
    });
    for (const [input, reason] of [
      [{ paragraphId, quote: PARAGRAPHS[0].text }, "QUOTE_NOT_FOUND"],
      [{ paragraphId: other.paragraphIds[4] }, "VALUE_UNKNOWN"],
      [{ quote: "a report" }, "VALUE_MISSING"],
      [{ paragraphId, quoteStart: 3 }, "VALUE_MISSING"],
      [{ paragraphId, quote: "a report", quoteStart: -1 }, "VALUE_OUT_OF_RANGE"],
      [{ paragraphId, parentId }, "VALUES_CONFLICT"],
    ] as const)
      expect(await tryPost(kenya!, text, input)).toMatchObject({ code: "INVALID_INPUT", reason });
  });
});

describe("editing a comment", () => {
  it("adds a row for each wording, which the audit trail proves", async () => {
    const text = await newText();
    const commentId = await post(kenya!, text, { body: "First.", paragraphId: text.paragraphIds[4], quote: "report" });
    const edit = (body: string, more = {}) => expectSuccess(kenya!.mutate("editComment", { commentId, body, ...more }));
    await edit("First.");
    expect(await read(commentId, "editedAt")).toEqual({ editedAt: null });
    await edit("Second.", { idempotencyKey: "second" });
    await edit("Troisième.", { locale: "FR" });
    await edit("Second.", { idempotencyKey: "second" }); // a late retry
    expect(await read(commentId, "body locale editedAt")).toEqual({
      body: "Troisième.",
      locale: "FR",
      editedAt: expect.any(String),
    });
    const wordings = `SELECT 0 AS number, body FROM comment WHERE id = $1
      UNION SELECT number, body FROM comment_edit WHERE comment_id = $1 ORDER BY 1`;
    expect((await server.sql(wordings, [commentId])).map(({ body }) => body)).toEqual([
      "First.",
      "Second.",
      "Troisième.",
    ]);
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);

    await server.sql("UPDATE comment_edit SET body = 'Forged.' WHERE comment_id = $1 AND number = 2", [commentId]);
    await server.sql("UPDATE comment SET quote = 'progress' WHERE id = $1", [commentId]);
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([
      expect.stringMatching(/recorded comment .* with quote a different text/),
      expect.stringMatching(/recorded comment_edit .* with body a different text/),
    ]);
  });

  it("tells the people of each supporter once, who can take their support back", async () => {
    const commentId = await post(zambia!, await newText());
    const edit = (body: string, more = {}) =>
      expectSuccess(zambia!.mutate("editComment", { commentId, body, ...more }));
    const told = () =>
      Promise.all(
        [kenya!, kenyanAdviser!, nigeria!, zambia!].map(async (client) =>
          (await noticesOf(client)).filter(({ comment }) => comment?.id === commentId).map(({ kind }) => kind),
        ),
      );
    await expectSuccess(kenya!.mutate("supportComment", { commentId, isSupported: true }));
    await edit("Noted.", { locale: "EN" });
    expect(await told()).toEqual([[], [], [], []]);
    await edit("Not noted.");
    await edit("Not at all noted.");
    expect(await told()).toEqual([["COMMENT_EDITED"], ["COMMENT_EDITED"], [], []]);
    await expectSuccess(kenyanAdviser!.mutate("supportComment", { commentId, isSupported: false }));
    expect(await read(commentId, "supportCount")).toEqual({ supportCount: 0 });
    await expectSuccess(zambia!.mutate("withdrawComment", { commentId }));
    expect(await told()).toEqual([[], [], [], []]);
  });

  it("refuses support for a wording that the supporter has not seen", async () => {
    const commentId = await post(zambia!, await newText());
    const support = (seenWordingAt: string, isSupported = true) =>
      kenya!.mutate("supportComment", { commentId, isSupported, seenWordingAt });
    const { postedAt } = await read(commentId, "postedAt");
    await server.advanceClock(1);
    await expectSuccess(zambia!.mutate("editComment", { commentId, body: "The opposite." }));
    expect(await support(postedAt)).toMatchObject({ reason: "COMMENT_EDITED" });
    await expectSuccess(support((await read(commentId, "editedAt")).editedAt));
    await expectSuccess(support(postedAt, false));
  });

  it("is only for the author, and ends with the withdrawal, which hides all words", async () => {
    const text = await newText();
    const commentId = await post(kenya!, text, { paragraphId: text.paragraphIds[4], quote: "report" });
    const edit = (client: Client) => client.mutate("editComment", { commentId, body: "@Zambia, no." });
    for (const other of [kenyanAdviser!, africa.chair])
      expect(await edit(other)).toMatchObject({ reason: "OWN_COMMENTS_ONLY" });
    expect(await edit(observer!)).toMatchObject({ code: "NOT_FOUND" });
    await expectSuccess(edit(kenya!));
    await expectSuccess(kenya!.mutate("withdrawComment", { commentId }));
    expect(await read(commentId, "body quote mentions { start }")).toEqual({ body: null, quote: null, mentions: [] });
    expect(await edit(kenya!)).toMatchObject({ reason: "COMMENT_WITHDRAWN" });
  });
});

describe("reactions to a comment", () => {
  it("count the support of each delegation once, also when its people act at the same time", async () => {
    const commentId = await post(zambia!, await newText(), { audience: "PUBLIC" });
    const support = (client: Client, isSupported = true) => client.mutate("supportComment", { commentId, isSupported });
    const events = await eventsDuring(africa, () =>
      Promise.all([kenya!, kenyanAdviser!, nigeria!, kenya!].map((client) => expectSuccess(support(client)))),
    );
    expect(events).toHaveLength(2);
    expect(await read(commentId, "supportCount")).toEqual({ supportCount: 2 });
    await expectSuccess(support(kenyanAdviser!, false));
    const id = await delegationIdOf(nigeria!);
    expect(await read(commentId, "supporterIds supporters { id }")).toEqual({
      supporterIds: [id],
      supporters: [{ id }],
    });
    expect(await support(zambia!)).toMatchObject({ reason: "OWN_COMMENT" });
    for (const client of [africa.chair, observer!])
      expect(await support(client)).toMatchObject({ reason: "DELEGATIONS_ONLY" });
  });

  it("let staff and the author of a thread resolve and reopen it", async () => {
    const text = await newText();
    const commentId = await post(kenya!, text);
    const replyId = await post(zambia!, text, { parentId: commentId });
    expect(await zambia!.mutate("resolveComment", { commentId })).toMatchObject({ reason: "AUTHOR_ONLY" });
    expect(await zambia!.mutate("resolveComment", { commentId: replyId })).toMatchObject({ reason: "VALUE_INVALID" });
    await expectSuccess((await conference.as("rapporteur-africa")).mutate("resolveComment", { commentId }));
    expect(await read(commentId, "resolvedAt")).toEqual({ resolvedAt: expect.any(String) });
    expect(await zambia!.mutate("reopenComment", { commentId })).toMatchObject({ reason: "AUTHOR_ONLY" });
    await expectSuccess(kenya!.mutate("reopenComment", { commentId }));
    expect(await read(commentId, "resolvedAt")).toEqual({ resolvedAt: null });
  });

  it("show observers nothing of an internal comment, in events or through filters", async () => {
    const text = await newText();
    const { data } = await observer!.send("query ($id: ID!) { roundTable(id: $id) { liveCursor } }", { id: africa.id });
    const commentId = await post(kenya!, text);
    const selection = "actor { id } ... on CommentEvent { comment { id } }";
    let seenByObserver: any[] = [];
    const change = async (): Promise<void> => {
      const { comment } = await kenya!.mutate("editComment", { commentId, body: "Changed." }, "comment { editedAt }");
      await expectSuccess(
        zambia!.mutate("supportComment", { commentId, isSupported: true, seenWordingAt: comment.editedAt }),
      );
      for (const name of ["resolveComment", "resolveComment", "reopenComment"])
        await expectSuccess(kenya!.mutate(name, { commentId }));
    };
    const seenByChair = await eventsDuring(
      africa,
      async () => (seenByObserver = await eventsDuring(africa, change, selection, observer)),
      selection,
    );
    const types = ["Edited", "SupportChanged", "Resolved", "Reopened"].map((name) => `Comment${name}Event`);
    expect(seenByChair.slice(0, 4)).toMatchObject(
      types.map((__typename) => ({ __typename, comment: { id: commentId } })),
    );
    expect(seenByObserver).toEqual(types.map((__typename) => ({ __typename, actor: null, comment: null })));

    const publicId = await post(kenya!, text, { audience: "PUBLIC" });
    const watch = observer!.subscribe(
      `subscription ($id: ID!, $after: String, $textId: ID!) {
        roundTableEvents(roundTableId: $id, after: $after, filterBy: { recommendationIds: [$textId] }) { ${selection} } }`,
      { id: africa.id, after: data.roundTable.liveCursor, textId: text.id },
    );
    await watch.until(1);
    watch.stop();
    expect(watch.messages[0].data.roundTableEvents.comment).toEqual({ id: publicId });
  });
});

describe("mentions", () => {
  it("name delegations of the round table, in the latest wording", async () => {
    const commentId = await post(zambia!, await newText(), { body: "@كينيا and @Canada, write to ncb@nigeria.ng" });
    const fields = "mentions { delegationId start end }";
    expect(await read(commentId, fields)).toEqual({
      mentions: [{ delegationId: await delegationIdOf(kenya!), start: 0, end: 6 }],
    });
    await expectSuccess(zambia!.mutate("editComment", { commentId, body: "Or @Nigéria?" }));
    expect(await read(commentId, fields)).toEqual({
      mentions: [{ delegationId: await delegationIdOf(nigeria!), start: 3, end: 11 }],
    });
  });
});

describe("notices about a comment", () => {
  /** Returns the kinds of the notices about a comment that Zambia, Kenya, its adviser and Nigeria have. */
  const noticesAbout = (commentId: string): Promise<string[]> =>
    Promise.all(
      [zambia!, kenya!, kenyanAdviser!, nigeria!].map(async (client) =>
        (await noticesOf(client)).flatMap(({ kind, comment }) => (comment?.id === commentId ? kind : [])).join(),
      ),
    );

  it("reach the people of a mentioned delegation once, however often the comment is edited", async () => {
    const commentId = await post(zambia!, await newText(), { body: "@Kenya, @Kenya and @Zambia?" });
    expect(await noticesAbout(commentId)).toEqual(["", "MENTION", "MENTION", ""]);
    for (const body of ["@Nigeria?", "@Nigeria and @Kenya?"])
      await expectSuccess(zambia!.mutate("editComment", { commentId, body }));
    expect(await noticesAbout(commentId)).toEqual(["", "MENTION", "MENTION", "MENTION"]);
  });

  it("tell those who have written in a thread of a reply", async () => {
    const text = await newText();
    const parentId = await post(kenya!, text);
    expect(await noticesAbout(await post(zambia!, text, { parentId }))).toEqual(["", "REPLY", "", ""]);
    expect(await noticesAbout(await post(kenya!, text, { parentId }))).toEqual(["REPLY", "", "", ""]);
  });
});

describe("read marks", () => {
  it("cannot pass a comment that is still being written, because later ones wait for it", async () => {
    const text = await newText();
    await post(kenya!, text);
    const posted: Promise<string>[] = [];
    const lock =
      "SELECT FROM rate_counter c JOIN delegation d ON d.id = c.actor_id WHERE round_table_id = $1 AND country_code = 'KE' FOR UPDATE OF c";
    await withLock(server, lock, [africa.id], async (waits) => {
      posted.push(post(kenya!, text));
      const [slow] = await waits();
      posted.push(post(nigeria!, text));
      const blocked = "SELECT FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))";
      await eventually(async () => (await server.sql(blocked, [slow])).length > 0, 1_500, "the later comment to wait");
    });
    const ids = await Promise.all(posted);
    expect(ids).toEqual(ids.toSorted());
  });

  it("count the ideas of other delegations, and with the comments for the agenda item", async () => {
    const { agendaItemId } = africa;
    const opening = africa.chair.mutate("openBreakout", { agendaItemId, hidesNames: true }, "breakout { id }");
    const breakoutId = (await expectSuccess(opening)).breakout.id;
    const query = `query ($id: ID!) { node(id: $id) { ... on AgendaItem {
      unreadCount breakout { unreadIdeaCount unreadIdeaIds } recommendations { unreadCommentCount } } } }`;
    const expectUnread = async (client: Client, ids: string[]): Promise<void> => {
      const { unreadCount, breakout, recommendations } = (await client.send(query, { id: agendaItemId })).data.node;
      const comments = recommendations.reduce((sum: number, text: any) => sum + text.unreadCommentCount, 0);
      expect(breakout).toEqual({ unreadIdeaCount: ids.length, unreadIdeaIds: ids });
      expect(comments).toBeGreaterThan(0);
      expect(unreadCount).toBe(comments + ids.length);
    };
    await post(zambia!, await newText());
    const ids: string[] = [];
    const postIdeas = async (): Promise<void> => {
      const input = { breakoutId, kind: "CHALLENGE", body: "Slow links.", locale: "EN" };
      for (const client of [zambia!, kenyanAdviser!, nigeria!, zambia!])
        ids.push((await expectSuccess(client.mutate("postIdea", input, "idea { id }"))).idea.id);
    };
    const events = await eventsDuring(africa, postIdeas, "... on IdeaEvent { agendaItemId delegationId }", kenya);
    expect(events).toEqual(ids.map(() => ({ __typename: "IdeaPostedEvent", agendaItemId, delegationId: null })));
    const [first, own, third, withdrawn] = ids as [string, string, string, string];
    await expectSuccess(zambia!.mutate("withdrawIdea", { ideaId: withdrawn }));
    await expectUnread(kenya!, [third, first]);
    for (const ideaId of [own, first]) await expectSuccess(kenya!.mutate("markIdeasRead", { ideaId }));
    await expectUnread(kenya!, [third]);
    await expectUnread(secretariat!, [third, own, first]);
    const stranger = await conference.as("head-ca");
    expect(await stranger.mutate("markIdeasRead", { ideaId: first })).toMatchObject({ code: "NOT_FOUND" });
  });

  it("belong to a person, only move forward, and count only what the person can still read", async () => {
    const text = await newText();
    const first = await post(zambia!, text);
    const second = await post(zambia!, text, { audience: "PUBLIC" });
    const own = await post(kenya!, text);
    const last = await post(nigeria!, text);
    await expectSuccess(zambia!.mutate("withdrawComment", { commentId: await post(zambia!, text) }));
    const expectUnread = async (client: Client, ids: string[]): Promise<void> =>
      expect(await recommendationOf(client, text.id, "unreadCommentCount unreadCommentIds")).toEqual({
        unreadCommentCount: ids.length,
        unreadCommentIds: ids,
      });
    await expectUnread(kenya!, [last, second, first]);
    await expectUnread(observer!, [second]);
    const events = await eventsDuring(africa, async () => {
      for (const commentId of [second, first]) await expectSuccess(kenya!.mutate("markCommentsRead", { commentId }));
    });
    expect(events).toEqual([]);
    await expectUnread(await conference.as("head-ke"), [last]); // a second device
    await expectUnread(kenyanAdviser!, [last, own, second, first]);
    for (const client of [observer!, await conference.as("head-ca")])
      expect(await client.mutate("markCommentsRead", { commentId: last })).toMatchObject({ code: "NOT_FOUND" });
  });
});

it("a comment keeps its delegation when that or its author leaves, until the author is anonymised", async () => {
  const { conference: own, secretariat: staff, delegations, idOf } = await buildStructure(server);
  const { recommendationId, heads, chair } = await openRoundTable(own);
  for (const author of [heads.get("head-zm")!, heads.get("head-ke")!, heads.get("head-ng")!, chair])
    await change(author, "postComment", { recommendationId, body: "Noted." });
  const shown = async () =>
    (await recommendationOf(chair, recommendationId, "comments { nodes { delegation { id } } }")).comments.nodes.map(
      ({ delegation }) => delegation?.id,
    );
  const { delegateId, participationId } = delegations.get("ng")!.delegates.get("head")!;
  await change(staff, "withdrawDelegation", { delegationId: idOf("ke") });
  await change(staff, "withdrawDelegate", { delegateId });
  expect(await shown()).toEqual([idOf("zm"), idOf("ke"), idOf("ng"), undefined]);
  await change(staff, "anonymisePerson", { participationId });
  expect(await shown()).toEqual([idOf("zm"), idOf("ke"), undefined, undefined]);
});
