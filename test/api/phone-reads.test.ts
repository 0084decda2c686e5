import { beforeAll, expect, it } from "@jest/globals";
import { openBreakout, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { readMetrics } from "../support/metrics.js";
import { followRoundTable, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { webOperations } from "../support/operations.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

const server = useServer();
let conference: TestConference;
let table: OpenRoundTable;
let ids: Record<string, string>;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  table = await openRoundTable(conference);
  const { chair, agendaItemId, heads } = table;
  const breakoutId = await openBreakout(chair, agendaItemId, { hidesNames: true });
  const ideaId = await postIdea(heads.get("head-zm")!, breakoutId, "Night shifts");
  await expectSuccess(heads.get("head-ke")!.mutate("supportIdea", { ideaId, isSupported: true }));
  const { strawPoll } = await expectSuccess(chair.mutate("openStrawPoll", { agendaItemId }, "strawPoll { id }"));
  ids = { Breakout: breakoutId, StrawPoll: strawPoll.id };
});

it.each(["Breakout", "StrawPoll"])("answers %s from a shared read, with what each viewer gets alone", async (name) => {
  const [query, variables] = [webOperations.get(name)!, { id: ids[name], locale: "FR" }];
  const viewers = [...table.heads.values(), table.chair, await conference.as("observer-africa")];
  const responses = async () => (await readMetrics(server)).get("shared_read_responses_total")!;
  const before = await responses();
  const shared = await Promise.all(viewers.map((viewer) => viewer.send(query, variables)));
  expect((await responses()) - before).toBe(viewers.length);
  for (const [index, viewer] of viewers.entries()) {
    // A query over a WebSocket is never shared.
    const alone = viewer.subscribe(query, variables);
    await alone.ended;
    expect(shared[index]!.data).toEqual({
      node: {
        ...alone.messages[0].data.node,
        id: ids[name],
        ...(name === "Breakout" && { agendaItem: expect.anything() }),
      },
    });
  }
  expect((await (await conference.as("head-ca")).send(query, variables)).data).toEqual({ node: null });
  expect((await table.chair.send(query, { ...variables, id: "1" })).data).toEqual({ node: null });
});

it("lists the ideas that the viewer's delegation has posted and supports, also with hidden names", async () => {
  const read = (viewer: Client, fields: string) => readNode(viewer, ids["Breakout"]!, "Breakout", fields);
  const [{ id }] = (await read(table.chair, "ideas { nodes { id } }")).ideas.nodes;
  const viewers = [table.heads.get("head-zm")!, table.heads.get("head-ke")!, table.chair];
  expect(await Promise.all(viewers.map((viewer) => read(viewer, "ourIdeaIds supportedIdeaIds")))).toEqual([
    { ourIdeaIds: [id], supportedIdeaIds: [] },
    { ourIdeaIds: [], supportedIdeaIds: [id] },
    { ourIdeaIds: [], supportedIdeaIds: [] },
  ]);
});

it("says whether a new version has another title, so that phones load titles only then", async () => {
  const head = table.heads.get("head-zm")!;
  const { id } = await proposeText(head, table.agendaItemId, "First");
  const watch = await followRoundTable(head, table.id, "... on RecommendationRevisedEvent { hasNewTitle }");
  for (const [index, title] of ["First", "Second"].entries()) {
    const input = { recommendationId: id, expectedVersion: index + 1, title, text: `${title} words.` };
    await expectSuccess(head.mutate("reviseRecommendation", input));
  }
  const seen = () => watch.messages.flatMap(({ data }) => data.roundTableEvents.hasNewTitle ?? []);
  await eventually(() => seen().length === 2);
  expect(seen()).toEqual([false, true]);
});
