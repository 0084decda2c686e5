import { beforeAll, describe, expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { agree, replaceWords } from "../support/drafting.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText, recommendationOf } from "../support/texts.js";
import { admitted, outsiders, signInViewers, type Viewers } from "../support/viewers.js";

const server = useServer();
let viewers: Viewers;
let table: OpenRoundTable;
let chair: Client, zambia: Client, kenya: Client;
beforeAll(async () => {
  viewers = await signInViewers(server, { africanDelegations: 2 });
  table = await openRoundTable(viewers.conference);
  [chair, zambia, kenya] = [table.chair, table.heads.get("head-zm")!, table.heads.get("head-ke")!];
});

const cells = (rows: any[], ...columns: string[]) => rows.map((row) => columns.map((column) => row[column]).join("/"));

async function wordsOf(client: Client, kind: string, id: string, language = "en"): Promise<string> {
  const response = await download(client, `/files/${kind}/${id}/${language}.docx`);
  expect(response.status).toBe(200);
  return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("\n");
}

describe("the report of a breakout", () => {
  it("has the ideas by topic and support, and the ranking only after its close", async () => {
    const id = await openBreakout(chair, table.agendaItemId);
    const early = await postIdea(zambia, id, "A lack of trainers");
    const liked = await postIdea(zambia, id, "Too few courses");
    await postIdea(kenya, id, "=1+1 كلفة الربط", { kind: "REQUEST", locale: "AR" });
    await expectSuccess(kenya.mutate("withdrawIdea", { ideaId: await postIdea(kenya, id, "Withdrawn words") }));
    await expectSuccess(kenya.mutate("supportIdea", { ideaId: liked, isSupported: true }));
    await createTopic(chair, id, "Money");
    const topicId = await createTopic(chair, id, "Training", { ideaIds: [early, liked] });
    const rankingId = await openRanking(chair, id, 1);
    await expectSuccess(kenya.mutate("namePriorities", { rankingId, topicIds: [topicId] }));
    expect(cells(await downloadRows(chair, "breakout-report", id), "record")).not.toContain("RANK");
    expect(await wordsOf(chair, "breakout-report", id)).toContain("The ranking is still open");

    await expectSuccess(chair.mutate("closeRanking", { rankingId }));
    const rows = await downloadRows(kenya, "breakout-report", id);
    const columns = ["record", "topic", "rank", "priority_count", "text", "delegation", "support_count", "supporters"];
    expect(cells(rows.slice(1), ...columns)).toEqual([
      "RANK/Training/1/1////",
      "RANK/Money//0////",
      "TOPIC/Training//////",
      "IDEA/Training///Too few courses/Zambia/1/Kenya",
      "IDEA/Training///A lack of trainers/Zambia/0/",
      "TOPIC/Money//////",
      "IDEA////'=1+1 كلفة الربط/Kenya/0/",
    ]);
    expect(await wordsOf(kenya, "breakout-report", id)).toContain("Too few courses\nChallenge\nZambia\n1\nKenya");
    for (const locale of ["AR", "EN", "ES", "FR"])
      for (const { path } of (await readNode(kenya, id, "Breakout", `files(locale: ${locale}) { path }`)).files)
        expect((await download(kenya, path)).status).toBe(200);
    for (const person of outsiders) expect(await downloadRows(viewers.as[person], "breakout-report", id)).toBeNull();
  });

  it("is the same for everybody if names are hidden, and has more than a page of ideas, not in their order", async () => {
    const agendaItemId = (await agendaItemIds(chair, table.id))[1]!;
    await chair.execute("TakeUpAgendaItem", { agendaItemId });
    const id = await openBreakout(chair, agendaItemId, { hidesNames: true });
    const bodies = Array.from({ length: 102 }, (_, index) => `Idea ${999 - index}`);
    const ids: string[] = [];
    for (const [index, body] of bodies.entries()) ids.push(await postIdea(index < 51 ? zambia : kenya, id, body));
    await expectSuccess(kenya.mutate("supportIdea", { ideaId: ids[0], isSupported: true }));
    const rows = await downloadRows(chair, "breakout-report", id);
    expect(cells(rows.slice(1), "text")).toEqual([bodies[0], ...bodies.slice(1).toReversed()]);
    for (const person of admitted) expect(await downloadRows(viewers.as[person], "breakout-report", id)).toEqual(rows);
    expect(JSON.stringify(rows) + (await wordsOf(chair, "breakout-report", id))).not.toMatch(/Kenya|Zambia|"KE"|"ZM"/);
    expect((await readNode(chair, ids[0]!, "Idea", "supporterIds")).supporterIds).toBeNull();
    await chair.execute("TakeUpAgendaItem", { agendaItemId: table.agendaItemId });
  });
});

describe("the comments on a text as a file", () => {
  it("has the threads in the order of the text, and only the words that the viewer may read", async () => {
    const { id, paragraphIds } = await proposeText(zambia, table.agendaItemId);
    const filesOf = async (client: Client): Promise<any[]> =>
      Object.values(
        await recommendationOf(client, id, "commentFiles { kind path } internalFiles { kind path }"),
      ).flat();
    const post = async (client: Client, body: string, more = {}): Promise<string> => {
      const input = { recommendationId: id, body, audience: "BODY", ...more };
      return (await expectSuccess(client.mutate("postComment", input, "comment { id }"))).comment.id;
    };
    const quoted = { paragraphId: paragraphIds[3], quote: "every year", locale: "EN" };
    const first = await post(kenya, "Too seldom.", quoted);
    expect(await filesOf(viewers.as.observer)).toEqual([]);
    expect(new Set((await filesOf(zambia)).map(({ kind }) => kind))).toEqual(new Set(["INTERNAL_COMMENTS"]));
    await post(chair, "@all نعم، هذا صحيح.", { parentId: first });
    await expectSuccess(zambia.mutate("supportComment", { commentId: first, isSupported: true }));
    await expectSuccess(chair.mutate("resolveComment", { commentId: first }));
    const regretted = await post(kenya, "Regretted words", {
      paragraphId: paragraphIds[2],
      quote: "frontline",
    });
    await post(zambia, "Why?", { parentId: regretted });
    await expectSuccess(kenya.mutate("withdrawComment", { commentId: regretted }));
    await expectSuccess(viewers.as.secretariat.mutate("eraseText", { textId: await post(kenya, "Erased words") }));
    await post(zambia, "A good text.", { audience: "PUBLIC" });
    await agree(chair, await replaceWords(kenya, id, "every year", "monthly"));

    const rows = await downloadRows(zambia, "internal-comments", id);
    const columns = ["record", "thread", "paragraph", "quote", "is_quote_gone", "delegation", "author", "text"];
    expect(cells(rows, ...columns, "supporters")).toEqual([
      "COMMENT/1////Zambia//A good text./",
      "WITHDRAWN/2/1//////",
      "REPLY/2/1///Zambia//Why?/",
      "COMMENT/3/2/every year/true/Kenya//Too seldom./Zambia",
      "REPLY/3/2////Facilitator africa/'@all نعم، هذا صحيح./",
    ]);
    expect(rows.map((row: any) => row.resolved_at !== "")).toEqual([false, false, false, true, true]);
    const words = await wordsOf(zambia, "internal-comments", id, "fr");
    expect(words).toContain("Sur le paragraphe 2\nInvites member countries to share their experience monthly.");
    expect(words).not.toMatch(/Regretted|Erased|erased/);
    const forObserver = await downloadRows(viewers.as.observer, "internal-comments", id);
    expect(cells(forObserver, "text")).toEqual(["A good text."]);
    for (const reader of [viewers.as.observer, zambia, chair])
      expect(await downloadRows(reader, "comments", id)).toEqual(forObserver);
    for (const { path } of await filesOf(zambia)) expect((await download(zambia, path)).status).toBe(200);
    for (const person of outsiders) expect(await downloadRows(viewers.as[person], "comments", id)).toBeNull();

    const input = { agendaItemId: table.agendaItemId, title: "Private" };
    const { draft } = await expectSuccess(zambia.mutate("createPrivateDraft", input, "draft { id }"));
    expect(await downloadRows(chair, "comments", draft.id)).toBeNull();
  });
});
