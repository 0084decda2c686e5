import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference, seriesCode } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { useServer } from "../support/server.js";
import { change, idsByCode, outcomeOf, read, signInAs } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

async function load(file: string, asPracticeCopy: boolean): Promise<{ id: string; secretariat: Client }> {
  const fields = "conference { id } access { accessCode }";
  const loaded = await change(await server.administrator(), "importConference", { file, asPracticeCopy }, fields);
  return { id: loaded.conference.id, secretariat: await server.signIn(loaded.access[0].accessCode) };
}

const fileOf = async (secretariat: Client, id: string): Promise<string> =>
  (await read(secretariat, "conference", id, "setUpFile")).setUpFile;

const peopleNamed = async (conferenceId: string, name: string): Promise<string[]> => {
  const sql = "SELECT id FROM participation WHERE conference_id = $1 AND display_name = $2";
  return (await server.sql<{ id: string }>(sql, [conferenceId, name])).map(({ id }) => id);
};

const example = JSON.parse(readFileSync(new URL("../../data/example-conference.json", import.meta.url), "utf8"));
const exampleAs = (code: string, id?: string): string =>
  JSON.stringify({ ...example, series: { code, title: "Example" }, conference: { ...example.conference, id } });

/** Anonymises the head of a delegation in a conference. Returns for each copy whether that has reached it. */
async function reaches({ id, secretariat }, copies: { id: string }[], delegation = 0): Promise<boolean[]> {
  const { name } = example.delegations[delegation].delegates[0];
  await change(secretariat, "anonymisePerson", { participationId: (await peopleNamed(id, name))[0] });
  const reached: boolean[] = [];
  for (const copy of copies) reached.push((await peopleNamed(copy.id, name)).length === 0);
  return reached;
}

describe("the original of a practice copy", () => {
  it("is the conference with the id in the file, not the one with its series and number", async () => {
    const code = seriesCode("OTHER");
    const [real, unrelated] = [await load(exampleAs(seriesCode("REAL")), false), await load(exampleAs(code), false)];
    const copies = [await load(exampleAs(code, real.id), true), await load(exampleAs(code), true)];
    expect(await reaches(unrelated, copies, 0)).toEqual([false, true]);
    expect(await reaches(real, copies, 1)).toEqual([true, false]);
  });

  it("comes from the same file if the id is not on this server, whichever is imported first", async () => {
    const code = seriesCode("AWAY");
    const [file, foreign] = [exampleAs(code, randomUUID()), exampleAs(code, randomUUID())];
    const copies = [await load(file, true), await load(foreign, true)];
    const real = await load(file, false);
    copies.push(await load(file, true), await load(foreign, true));
    expect(await reaches(real, copies)).toEqual([true, false, true, false]);
  });

  it("stays when its file is imported once more", async () => {
    const [real, code] = [await load(exampleAs(seriesCode("KEPT")), false), seriesCode("AGAIN")];
    const copy = await load(exampleAs(code, real.id), true);
    expect(await reaches(await load(exampleAs(code, real.id), false), [copy])).toEqual([false]);
  });
});

describe("anonymising a person", () => {
  it("reaches copies and their copies after a correction of the name, but no namesake and no other edition", async () => {
    const conference = await buildConference(server);
    const secretariat = await conference.as("secretariat");
    const [participationId, namesakeId] = [
      await participationOf(await conference.as("head-ke")),
      await participationOf(await conference.as("head-zm")),
    ];
    for (const id of [participationId, namesakeId])
      await change(secretariat, "correctName", { participationId: id, name: "Amani\nOtieno" });
    const roundTableId = conference.roundTableIds.get("africa");
    await change(secretariat, "appoint", { roundTableId, participationId, role: "VICE_CHAIR" });
    const file = await fileOf(secretariat, conference.id);
    const first = await load(file, true);
    const second = await load(await fileOf(first.secretariat, first.id), true);
    const next = JSON.parse(file);
    next.conference.number += 1;
    delete next.conference.id;
    const other = await load(JSON.stringify(next), true);
    const [{ id: copiedId, roundTableId: copiedTableId }] = await server.sql(
      `SELECT participation_id AS id, round_table_id AS "roundTableId" FROM appointment
       WHERE role = 'VICE_CHAIR' AND participation_id = ANY($1)`,
      [await peopleNamed(first.id, "Amani Otieno")],
    );
    const copied = await signInAs(server, first.secretariat, copiedId);
    await change(copied, "checkIn", { roundTableId: copiedTableId });
    await change(secretariat, "correctName", { participationId, name: "Amani Otiende" });

    expect(await outcomeOf(await conference.as("head-zm"), "anonymisePerson", { participationId })).toBe(
      "SECRETARIAT_ONLY",
    );
    expect(await peopleNamed(first.id, "Amani Otieno")).toHaveLength(2);
    for (const _repeat of [1, 2]) await change(secretariat, "anonymisePerson", { participationId });

    expect(await peopleNamed(first.id, "[anonymised]")).toEqual([copiedId]);
    for (const { id } of [first, second]) expect(await peopleNamed(id, "Amani Otieno")).toHaveLength(1);
    expect(await peopleNamed(other.id, "Amani Otieno")).toHaveLength(2);
    expect(await read(first.secretariat, "roundTable", copiedTableId, "quorum { presentCount }")).toEqual({
      quorum: { presentCount: 0 },
    });
    await expect(read(copied, "conference", first.id, "id")).rejects.toThrow("UNAUTHENTICATED");
    const records = "personalDataRecords { nodes { subjectId recordedBy { id } } }";
    expect((await read(first.secretariat, "conference", first.id, records)).personalDataRecords.nodes).toEqual([
      { subjectId: copiedId, recordedBy: { id: copiedId } },
    ]);
    for (const { id } of [conference, first, second]) expect((await verifiedTrail(server, id)).findings).toEqual([]);

    const deletion = ["delete-conference", "--conference", `${conference.series}/${next.conference.number - 1}`];
    const [, code] = /--confirm (\w+)/.exec((await runCommand(server, "admin", deletion)).out)!;
    expect(await runCommand(server, "admin", [...deletion, "--confirm", code!])).toMatchObject({ code: 0 });
    expect((await verifiedTrail(server, first.id)).findings).toEqual([]);
  });

  it("reaches a copy that is older than the conference, and people who were added to both, but never the original", async () => {
    const file = exampleAs(seriesCode("EARLY"));
    const [copy, real] = [await load(file, true), await load(file, false)];
    const [first, second] = example.delegations.map(({ delegates }: any) => delegates[0].name);
    for (const { id, secretariat } of [copy, real]) {
      const delegationId = (await idsByCode(server, id))(example.delegations[0].country);
      await change(secretariat, "addDelegate", { delegationId, name: "Late Arrival", function: "ADVISER" });
    }
    for (const name of [first, "Late Arrival"]) {
      await change(real.secretariat, "anonymisePerson", { participationId: (await peopleNamed(real.id, name))[0] });
      expect(await peopleNamed(copy.id, name)).toEqual([]);
    }
    await change(copy.secretariat, "anonymisePerson", { participationId: (await peopleNamed(copy.id, second))[0] });
    expect(await peopleNamed(real.id, second)).toHaveLength(1);
  });
});
