import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";

const TOKEN = "a-token-for-prometheus";

describe("GET /metrics", () => {
  const server = useServer({ METRICS_TOKEN: TOKEN });
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 3 }));
  });

  const get = (headers: Record<string, string> = {}): Promise<Response> =>
    fetch(server.url.replace("/graphql", "/metrics"), { headers });
  const read = async (): Promise<Map<string, number>> => {
    const text = await (await get({ authorization: `Bearer ${TOKEN}` })).text();
    const values = text.split("\n").flatMap((line) => {
      const [, name, value] = /^(\w+) ([\d.e+-]+)$/.exec(line) ?? [];
      return name === undefined ? [] : [[name, Number(value)] as const];
    });
    return new Map(values);
  };

  it("returns 404, as for any other path, without the token or with another one", async () => {
    for (const authorization of ["", "Bearer wrong", TOKEN]) expect((await get({ authorization })).status).toBe(404);
    expect((await get()).status).toBe(404);
  });

  it("counts one execution and one encoding per event for viewers who may see the same, and one delivery to each viewer", async () => {
    const watchers = [...roundTable.heads.values()];
    const after = (await roundTable.chair.run("Room", { roundTableId: roundTable.id })).data.roundTable
      .liveCursor as string;
    const feeds = watchers.map((watcher) => watcher.watch("RoomEvents", { roundTableId: roundTable.id, after }));
    await eventually(async () => (await read()).get("rotunda_subscriptions_active") === watchers.length);
    const before = await read();
    await roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body: "one" });
    for (const feed of feeds) await feed.until(1);
    const now = await read();
    const grown = (name: string): number => now.get(name)! - (before.get(name) ?? 0);
    expect(grown("rotunda_live_deliveries_total")).toBe(watchers.length);
    expect(grown("rotunda_live_executions_total")).toBe(1);
    expect(grown("rotunda_live_encodings_total")).toBe(1);
    expect(now.get("rotunda_subscriptions_active")).toBe(watchers.length);
    expect(now.get("rotunda_topics_watched")).toBe(1);
    for (const feed of feeds) feed.stop();
  });

  it("has no label and no value that identifies a person or a round table", async () => {
    const text = await (await get({ authorization: `Bearer ${TOKEN}` })).text();
    const labels = new Set([...text.matchAll(/[{,](\w+)="/g)].map(([, name]) => name));
    for (const known of ["le", "quantile", "kind", "type", "space", "version", "major", "minor", "patch"])
      labels.delete(known);
    // test/api/request-log.test.ts checks the values of these.
    expect([...labels].sort().join(" ")).toBe(
      "audience code http_request_method http_response_status_code http_route method outcome",
    );
    expect(new Set(text.match(/audience="\w*"/g))).toEqual(new Set(['audience="staff"', 'audience="others"']));
    expect(text).not.toContain(roundTable.id);
  });
});
