// Covers: migrations/ cli/ domain/personal-data/
import { describe, expect, it } from "@jest/globals";
import { conferenceRows } from "../../src/domain/personal-data/conference-rows.js";
import { createTopic, openBreakout, postIdea, rankAndReport } from "../support/breakout.js";
import { runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { followRoundTable, openBallot, openRoundTable } from "../support/open-round-table.js";
import { ask, expectSuccess, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { rowCounts, tablesWith } from "../support/stored-words.js";
import { waitForCompleteTrail } from "../support/verified-trail.js";

const server = useServer({ DEMO: "on" });

const command = (name: string, ...more: string[]) =>
  runCommand(server, "admin", ["delete-conference", "--conference", name, ...more]);
const codeIn = (output: string): string => /--confirm (\w+)/.exec(output)![1]!;
const nameOf = ({ series }: TestConference): string => `${series}/1`;

async function remove(name: string): Promise<void> {
  const result = await command(name, "--confirm", codeIn((await command(name)).out));
  expect(result).toMatchObject({ code: 0, err: "" });
}

/** The counts of all tables, except those that the administrator's sign-in and the running server change. */
async function settledCounts(): Promise<Record<string, number>> {
  for (const { id } of await server.sql("SELECT id FROM conference")) await waitForCompleteTrail(server, id);
  return { ...(await rowCounts(server)), trail_head: 0, sign_in_session: 0, refresh_token: 0 };
}

describe("admin delete-conference", () => {
  it("knows for each table whether it belongs to a conference", async () => {
    const covered = (await conferenceRows({ query: (sql) => server.sql(sql) as never })).map(({ table }) => table);
    expect(
      Object.keys(await rowCounts(server))
        .filter((table) => !covered.includes(table))
        .sort(),
    ).toEqual([
      "deleted_conference",
      "failed_attempt",
      "key_directory",
      "live_incarnation",
      "mail_queue",
      "migration",
      "used_key",
    ]);
  });

  it("deletes only with the code of a current dry run, and leaves one row", async () => {
    const before = await settledCounts();
    const conference = await buildConference(server, { africanDelegations: 3, number: 1, canary: "Gerenuk" });
    const [name, africa] = [nameOf(conference), await openRoundTable(conference)];
    const { chair, agendaItemId, recommendationId } = africa;
    const heads = [...africa.heads.values()];
    const secretariat = await conference.as("secretariat");
    await expectSuccess(secretariat.mutate("createApiToken", { conferenceId: conference.id, name: "Gerenuk" }));
    await expectSuccess(heads[0]!.mutate("postComment", { recommendationId, body: "@Kenya Gerenuk" }));
    const [, otherItem] = (await chair.run("Room", { roundTableId: africa.id })).data.roundTable.agendaItems;
    for (const id of [otherItem.id, agendaItemId])
      await expectSuccess(chair.mutate("moveRecommendation", { recommendationId, agendaItemId: id }));
    await expectSuccess(heads[0]!.mutate("requestFloor", { agendaItemId, kind: "POINT_OF_ORDER" }));
    const textId = await ask(heads[0]!, await openPresentation(chair, agendaItemId), "Gerenuk?");
    await expectSuccess(secretariat.mutate("eraseText", { textId }));
    const breakoutId = await openBreakout(chair, agendaItemId);
    const ideaIds = [await postIdea(heads[0]!, breakoutId, "Gerenuk")];
    const topicIds = [
      await createTopic(chair, breakoutId, "One", { ideaIds }),
      await createTopic(chair, breakoutId, "Two"),
    ];
    await rankAndReport(chair, heads, breakoutId, [topicIds]);
    const stale = codeIn((await command(name)).out);
    const ballotId = await openBallot(africa);
    for (const head of heads) await head.execute("CastVote", { ballotId, choice: "FOR" });
    expect(await command(name)).toMatchObject({ code: 1, err: expect.stringContaining("is open") });
    await expectSuccess(chair.mutate("closeBallot", { ballotId }));
    expect(await command(name, "--confirm", stale)).toMatchObject({
      code: 1,
      err: expect.stringContaining("has changed"),
    });

    const full = await settledCounts();
    const dryRun = await command(name);
    expect(dryRun.out).toMatch(/^vote +3$/m);
    expect(await settledCounts()).toEqual(full);
    const watch = await followRoundTable(heads[0]!, africa.id);
    const head = (await runCommand(server, "audit", ["head", name])).out.trim();
    expect(await command(name, "--confirm", codeIn(dryRun.out))).toMatchObject({ code: 0, err: "" });

    expect(await settledCounts()).toEqual({ ...before, deleted_conference: before["deleted_conference"]! + 1 });
    expect(await tablesWith(server, conference.id, africa.id, "gerenuk")).toEqual(["deleted_conference"]);
    expect(await server.sql("SELECT symbol, last_head FROM deleted_conference WHERE id = $1", [conference.id])).toEqual(
      [{ symbol: name, last_head: head }],
    );
    expect(await watch.ended).not.toBeNull();
    const verified = await runCommand(server, "audit", ["verify", "--since", head]);
    expect(verified).toMatchObject({ code: 0, out: expect.stringContaining(`${name} note: it was deleted at`) });
    expect((await runCommand(server, "audit", ["verify", name])).err).toContain("was deleted at");
    await expect(server.sql("DELETE FROM trail_entry")).rejects.toMatchObject({ code: "23000" });
  });

  it("takes from a later edition only its links, and the others verify", async () => {
    const [{ id }] = await server.sql("SELECT id FROM conference WHERE number = 15");
    const countsOfLater = async () => {
      const counts: Record<string, number> = {};
      for (const { table, condition } of await conferenceRows({ query: (sql) => server.sql(sql) as never }))
        counts[table] = (await server.sql(`SELECT count(*)::int FROM ${table} WHERE ${condition}`, [id]))[0].count;
      // The series counts for its only edition.
      return { ...counts, series: 0, rule_set: 0, trail_head: 0 } as Record<string, number>;
    };
    const [earlier] = await server.sql(
      `SELECT r.id AS text, c.id, (SELECT id FROM participation WHERE conference_id = c.id LIMIT 1) AS by
       FROM recommendation r JOIN round_table t ON t.id = r.round_table_id JOIN conference c ON c.id = t.conference_id
       WHERE c.number = 12 AND r.state = 'ADOPTED' LIMIT 1`,
    );
    await server.sql(`
      INSERT INTO conclusions (conference_id, version, arranged_by_id, arranged_at) VALUES ('${earlier.id}', 1, '${earlier.by}', now());
      INSERT INTO conclusion_item VALUES ('${earlier.id}', 1, '${earlier.text}');
      UPDATE conclusions SET published_at = now(), published_by_id = arranged_by_id, hash = 'hash';
      INSERT INTO agenda_conclusion (agenda_item_id, recommendation_id)
      SELECT i.id, '${earlier.text}' FROM agenda_item i JOIN round_table t ON t.id = i.round_table_id WHERE t.conference_id = '${id}' LIMIT 1`);
    await waitForCompleteTrail(server, id);
    const before = await countsOfLater();
    expect(before["agenda_conclusion"]).toBeGreaterThan(0);
    await remove("HNCB/12");
    expect(await countsOfLater()).toEqual({ ...before, agenda_conclusion: 0 });
    for (const check of [runCommand(server, "audit", ["verify"]), runCommand(server, "recount", [])])
      expect(await check).toMatchObject({ code: 0 });
  });

  it("refuses a role that does not own the tables, also if it records a deletion itself", async () => {
    const role = `server_${process.pid}`;
    await server.sql(`CREATE ROLE ${role} LOGIN PASSWORD 'test'; GRANT ALL ON ALL TABLES IN SCHEMA public TO ${role}`);
    try {
      const url = Object.assign(new URL(server.databaseUrl), { username: role, password: "test" }).href;
      const refused = await runCommand(server, "admin", ["delete-conference", "--conference", "HNCB/15"], {
        DATABASE_URL: url,
      });
      expect(refused).toMatchObject({ code: 1, err: expect.stringContaining("Only the owner") });
      const sql = `SET LOCAL ROLE ${role}; SET LOCAL search_path = public; 
 INSERT INTO deleted_conference VALUES (gen_random_uuid(), 'X/1', now(), ''); DELETE FROM trail_head`;
      await expect(server.sql(sql)).rejects.toMatchObject({ code: "23000" });
    } finally {
      await server.sql(`DROP OWNED BY ${role}; DROP ROLE ${role}`);
    }
  });
});
