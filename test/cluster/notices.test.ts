// Covers: domain/notices/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { saveSittings } from "../support/bilaterals.js";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { buildConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { announce, followNotices, noticesOf, untilUnread } from "../support/notices.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { redisUrl } from "../support/services.js";

describe.each(["postgres", "redis"])("notices on two nodes that are connected by %s", (transport) => {
  let cluster: Cluster | null;
  beforeAll(async () => {
    const redis = transport === "redis" ? await redisUrl() : "";
    cluster =
      redis === null ? null : await startCluster(2, { TRANSPORT: transport, ...(redis && { REDIS_URL: redis }) });
  });
  afterAll(() => cluster?.close(), 30_000);

  async function at(node: number, code: string): Promise<Client> {
    const { url } = cluster!.nodes[node]!;
    return new Client(url, await new Client(url).accessToken(code));
  }

  it("reach the other node with their read marks, also if the first one dies before it can say anything", async () => {
    if (!cluster) return;
    const [phone, laptop] = [await at(1, "demo-delegate-ke"), await at(0, "demo-delegate-ke")];
    const { data } = await phone.send("{ viewer { participations { conference { id } delegation { id } } } }");
    const { conference, delegation } = data.viewer.participations[0];
    const watch = await followNotices(phone);
    const before = watch.messages[0].data.myNotices.unreadCount;
    await announce(await at(0, "demo-secretariat"), conference.id, "Photo at noon.");
    const [{ id: noticeId, announcement }] = (await untilUnread(watch, before + 1)).notices;
    expect(announcement.text).toBe("Photo at noon.");
    await expectSuccess(laptop.mutate("markNoticesRead", { noticeId }));
    expect((await untilUnread(watch, before)).readIds).toEqual([noticeId]);

    const chile = await at(0, "demo-delegate-cl");
    cluster.nodes[1]!.signal("SIGSTOP");
    await expectSuccess(chile.mutate("requestBilateralMeeting", { delegationId: delegation.id }));
    cluster.nodes[0]!.signal("SIGKILL");
    cluster.nodes[1]!.signal("SIGCONT");
    const [request] = (await untilUnread(watch, before + 1)).notices;
    expect(request.requester).toEqual({ country: { code: "CL" } });
    // The hourly job deletes old requests in this way.
    await query(cluster.databaseUrl, "DELETE FROM bilateral_request");
    expect((await untilUnread(watch, before)).removedIds).toEqual([request.id]);
    await phone.close();
  }, 90_000);
});

describe("notices for many people", () => {
  const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS });
  const statements = (): string[] => server.logged.filter((line) => line.startsWith('{"statement"'));

  it("reach 150 phones in one message each, and are loaded together", async () => {
    const conference = await buildConference(server, { africanDelegations: 150 });
    const phones = await Promise.all(
      conference.africanHeads.map(async (ref) => followNotices(await conference.as(ref))),
    );
    const secretariat = await conference.as("secretariat");
    const start = statements().length;
    await announce(secretariat, conference.id, "Photo at noon.");
    for (const phone of phones) await untilUnread(phone, 1);
    const texts = phones.map(({ messages }) =>
      messages.slice(1).map(({ data }) => data.myNotices.notices[0].announcement.text),
    );
    expect(texts).toEqual(phones.map(() => ["Photo at noon."]));
    const count = (pattern: RegExp): number =>
      statements()
        .slice(start)
        .filter((line) => pattern.test(line)).length;
    expect([count(/INSERT INTO notice/), count(/WHERE notice\.id = /), count(/WHERE announcement\.id = /)]).toEqual([
      1, 1, 1,
    ]);
    for (const phone of phones) phone.stop();
  }, 120_000);

  it("cause no deadlock when all kinds are written, read and deleted at once", async () => {
    const conference = await buildConference(server, { africanDelegations: 4, furtherDelegates: ["ALTERNATE"] });
    const { recommendationId, heads } = await openRoundTable(conference);
    const secretariat = await conference.as("secretariat");
    const delegationId = (await delegationsOf(secretariat, conference)).get("ke")!.id;
    const lunch = { title: "Lunch", kind: "BREAK" };
    const [id] = await saveSittings(secretariat, conference, [lunch]);
    const repeat = async (work: (n: number) => Promise<unknown>): Promise<void> => {
      for (let n = 0; n < 20; n += 1) await work(n);
    };
    const start = statements().length;
    await Promise.all([
      repeat((n) => saveSittings(secretariat, conference, [{ ...lunch, id, room: `Room ${n}` }])),
      repeat(async () => {
        const announcementId = await announce(secretariat, conference.id, "Soon withdrawn.");
        await expectSuccess(secretariat.mutate("withdrawAnnouncement", { announcementId }));
      }),
      repeat(async () => {
        for (const name of ["requestBilateralMeeting", "withdrawBilateralRequest"])
          await expectSuccess(heads.get("head-zm")!.mutate(name, { delegationId }));
      }),
      ...[...heads.values()].flatMap((head) => [
        repeat(() =>
          expectSuccess(head.mutate("postComment", { recommendationId, body: "@Ghana @Kenya @Nigeria @Zambia" })),
        ),
        repeat(async () => {
          const [newest] = await noticesOf(head);
          if (newest) await head.mutate("markNoticesRead", { noticeId: newest.id, includeOlder: true });
        }),
      ]),
    ]);
    // A deadlock would be retried, so its mutation would write twice.
    const comments = statements()
      .slice(start)
      .filter((line) => /INSERT INTO comment /.test(line));
    expect(comments).toHaveLength(80);
    expect(await server.sql("SELECT deadlocks::int FROM pg_stat_database WHERE datname = current_database()")).toEqual([
      { deadlocks: 0 },
    ]);
    await expectSuccess(heads.get("head-zm")!.mutate("postComment", { recommendationId, body: "@Kenya" }));
    const kinds = (await noticesOf(await conference.as("alternate-ke"))).map(({ kind }) => kind).sort();
    expect(kinds).toEqual([...Array(50).fill("MENTION"), "SITTINGS_CHANGED"]);
  }, 120_000);
});
