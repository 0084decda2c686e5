import { expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { recordOf } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { docxParagraphs } from "../support/file-contents.js";
import { downloadRows } from "../support/files.js";
import { startRoundTable } from "../support/joining.js";
import { bytesOf, linesOf, withoutTimes } from "../support/records.js";
import { useServer } from "../support/server.js";
import { bringBack, declare, openMeeting, proposeText, rank, split, voteFor } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";

const server = useServer();

const splitsIn = async (client: Client, id: string): Promise<string[]> =>
  (await recordOf(client, id)).filter((text) => text.includes("split")).map(withoutTimes);

function waitForTrail(topicId: string): Promise<unknown> {
  const sql = "SELECT FROM live_topic t JOIN live_taken k USING (topic_id) WHERE topic_id = $1 AND k.seq = t.last_seq";
  return eventually(async () => (await server.sql(sql, [topicId])).length > 0, 20_000, "the audit trail");
}

it("says when a round table really met, under one number", async () => {
  const { chair, roundTableId, join } = await startRoundTable(server, { timeZone: "Africa/Nairobi" });
  await join("KE");
  const run = async (...names: string[]) => {
    for (const name of names) await change(chair, name, { roundTableId });
  };
  const times = async () => (await recordOf(chair, roundTableId)).filter((text) => text.includes("round table was"));

  await step("an opening that was undone does not count", async () => {
    await run("openRoundTable", "suspendRoundTable", "resumeRoundTable", "undoRoundTableOpening");
    expect(await times()).toEqual([]);
  });

  await step("each day has a sentence, in the time zone of the conference", async () => {
    await run("openRoundTable", "suspendRoundTable", "resumeRoundTable", "closeRoundTable");
    await change(chair, "reopenRoundTable", { roundTableId, reason: "Closed too early." });
    await run("resumeRoundTable");
    expect(await times()).toEqual([expect.stringMatching(/opened.*suspended.*resumed.*closed.*reopened.*resumed/)]);
    await waitForTrail(roundTableId);
    const moments = ["04T07:00", "04T15:30", "04T21:10", "05T09:00", "05T09:05", "05T09:06"];
    await server.sql(
      `DO $$ BEGIN SET LOCAL session_replication_role = replica;
       UPDATE trail_entry e SET at = ('2026-05-' || (ARRAY['${moments.toReversed().join("','")}'])[n] || 'Z')::timestamptz
       FROM (SELECT topic_seq, row_number() OVER (ORDER BY topic_seq DESC) AS n FROM trail_entry
             WHERE topic_id = '${roundTableId}' AND kind LIKE 'ROUND_TABLE_%') last
       WHERE e.topic_id = '${roundTableId}' AND e.topic_seq = last.topic_seq AND n <= ${moments.length}; END $$`,
    );
    expect(await times()).toEqual([
      "The round table was opened on 4 May 2026 at 10:00 and suspended at 18:30. The round table was resumed on 5 May 2026 at 00:10, closed at 12:00, reopened at 12:05 and resumed at 12:06.",
    ]);
  });

  await step("the times stay when the events have expired", async () => {
    const before = await times();
    await server.sql("DELETE FROM live_event WHERE topic_id = $1 AND kind LIKE 'ROUND_TABLE_%'", [roundTableId]);
    expect(await times()).toEqual(before);
  });
});

it.each([
  ["Secretariat", "The secretariat acted as facilitator."],
  ["الأمانة", "The secretariat acted as facilitator."],
  ["Ada", "Ada was appointed facilitator."],
])("says how %s of the secretariat chaired", async (chairName, sentence) => {
  const { chair, roundTableId } = await startRoundTable(server, { chairName });
  expect(await recordOf(chair, roundTableId)).toContain(sentence);
});

it("says when the plenary split and which regions met, with or without a result", async () => {
  const { chair, heads, roundTableId, agendaItemId, join } = await openMeeting(server, "KE FR");
  const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
  const BACK = "The plenary split into regions …, and came together again ….";

  await step("another time limit is no further split, and a running one has no verdict", async () => {
    await change(chair, "changeSplit", { agendaItemId, minutes: 5 });
    expect(await splitsIn(chair, roundTableId)).toEqual([
      "The plenary split into regions …. Regions that met: Africa, Europe.",
    ]);
  });

  await step("the record and the report name a region without a result", async () => {
    await rank(chair, heads["FR"]!, europe!, ["Ports", "Data"]);
    await bringBack(chair, agendaItemId);
    const sentence = `${BACK} Regions that met: Africa, Europe. Regions that brought back neither priorities nor a text: Africa.`;
    expect(await splitsIn(heads["KE"]!, roundTableId)).toEqual([sentence]);
    expect(withoutTimes(await linesOf(heads["KE"]!, "report", roundTableId))).toContain(sentence);
    expect((await recordOf(chair, roundTableId))[0]).toMatch(/^The plenary was opened/);
  });

  await step("a topic that nobody named has no rank, except for programs", async () => {
    expect(await linesOf(chair, "priorities", roundTableId)).toContain("Ports\n1 (1)\n1\nData\n(0)\n0");
    for (const [kind, id] of [
      ["report", europe!.roundTableId],
      ["breakout-report", europe!.breakoutId],
    ])
      expect(await linesOf(chair, kind!, id!)).toContain("Delegations\n1\nPorts\n1\n\nData\n0");
    expect(await downloadRows(chair, "priorities", roundTableId)).toMatchObject([{ rank: "1" }, { rank: "" }]);
  });

  await step("each split has its own regions, and a text is a result", async () => {
    await change(chair, "resumeRoundTable", { roundTableId: europe!.roundTableId });
    await change(chair, "closeRoundTable", { roundTableId: europe!.roundTableId });
    const [peru] = await join("PE");
    const { AMERICAS: americas } = await split(chair, agendaItemId);
    await declare(chair, await voteFor(chair, [heads["KE"]!], await proposeText(heads["KE"]!, africa!, "Ports")));
    await bringBack(chair, agendaItemId);
    const [first, second] = ["Africa, Europe", "Africa, Americas"].map(
      (names) => `${BACK} Regions that met: ${names}.`,
    );
    expect(await splitsIn(chair, roundTableId)).toEqual([
      first,
      `${second} Regions that brought back neither priorities nor a text: Americas.`,
    ]);
    expect(await splitsIn(heads["KE"]!, africa!.roundTableId)).toEqual([first, second]);
    expect(await splitsIn(heads["FR"]!, europe!.roundTableId)).toEqual([first]);
    expect(await splitsIn(peru!, americas!.roundTableId)).toEqual([second]);
  });

  await step("the plenary names where a text came from", async () => {
    expect(await recordOf(heads["FR"]!, roundTableId)).toContainEqual(
      expect.stringMatching(
        /^The plenary had before it \S+, “Ports”\. Origin: Africa \(\S+\/R\.1\)\. Proposer: Kenya\.$/,
      ),
    );
  });

  await step("every language has all values", async () => {
    for (const locale of ["AR", "ES", "FR"]) {
      const fields = `summaryRecord(locale: ${locale}) { sections { sentences { text } } }`;
      expect(JSON.stringify(await read(chair, "roundTable", roundTableId, fields))).not.toMatch(/undefined|plenary/);
    }
  });
});

it("prints the title of a quick meeting once, and the time zone only with a time", async () => {
  const { chair, roundTableId } = await openMeeting(server, "KE", { agenda: ["Ports"] });
  const report = await linesOf(chair, "report", roundTableId);
  expect(report.match(/Stolen cars/g)).toHaveLength(1);
  expect(report).not.toContain("Time zone");
  for (const language of ["en", "fr", "es", "ar"])
    for (const kind of ["summary-record", "attendance"])
      expect((await docxParagraphs(await bytesOf(chair, kind, roundTableId, `${language}.docx`))).join()).toContain(
        "UTC",
      );
});
