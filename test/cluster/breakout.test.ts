// Covers: domain/breakout/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { agendaItemIds, openBreakout, postIdea, readNode } from "../support/breakout.js";
import { Client } from "../support/client.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster(2, {});
}, 120_000);
afterAll(() => cluster.close(), 30_000);

it("support that is sent to two nodes at once counts once, and the events end with the true counts", async () => {
  const onBothNodes = async (code: string) => {
    const token = await new Client(cluster.nodes[0]!.url).accessToken(code);
    return cluster.nodes.map(({ url }) => new Client(url, token));
  };
  const [chair, chairOnSecondNode] = await onBothNodes("demo-facilitator-africa");
  const { data } = await chair!.send("{ viewer { participations { conference { roundTables { id } } } } }");
  const roundTableId = data.viewer.participations[0].conference.roundTables[0].id;
  const breakoutId = await openBreakout(chair!, (await agendaItemIds(chair!, roundTableId))[0]!);
  const selection = "... on IdeaSupportChangedEvent { ideas { id supportCount } changes { ideaId } }";
  const watch = await followRoundTable(chairOnSecondNode!, roundTableId, selection);
  const [author, ...others] = await Promise.all(
    ["zm", "ke", "ng", "gh", "sn", "ug"].map((code) => onBothNodes(`demo-delegate-${code}`)),
  );
  const ideaIds = await Promise.all([0, 1, 2, 3, 4, 5].map((n) => postIdea(author![n % 2]!, breakoutId, `Idea ${n}`)));
  await Promise.all(
    others
      .flat()
      .flatMap((client) =>
        ideaIds.map((ideaId) => expectSuccess(client.mutate("supportIdea", { ideaId, isSupported: true }))),
      ),
  );

  const { ideas } = await readNode(chair!, breakoutId, "Breakout", "ideas { nodes { supportCount } }");
  expect(ideas.nodes).toEqual(Array(6).fill({ supportCount: 5 }));
  await expectSuccess(chair!.mutate("closeBreakout", { breakoutId }));
  const all = (field: string) => watch.messages.flatMap(({ data }) => data.roundTableEvents[field] ?? []);
  await eventually(() => all("changes").length >= 30);
  expect(all("changes")).toHaveLength(30);
  expect([...new Map(all("ideas").map(({ id, supportCount }) => [id, supportCount])).values()]).toEqual(
    Array(6).fill(5),
  );
  await chairOnSecondNode!.close();
}, 60_000);
