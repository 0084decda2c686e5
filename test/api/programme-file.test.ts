import { beforeAll, describe, expect, it } from "@jest/globals";
import { agree, arrange, saveSittings, slotAt } from "../support/bilaterals.js";
import { agendaItemIds } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { docxFooter, docxParagraphs } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { change, read } from "../support/structure.js";
import { admitted, people, signInViewers, type Viewers } from "../support/viewers.js";

const server = useServer();

async function wordsOf(client: Client, id: string, language = "en", kind = "programme"): Promise<string> {
  const response = await download(client, `/files/${kind}/${id}/${language}.docx`);
  expect(response.status).toBe(200);
  return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("\n");
}

describe("the programme with its speakers", () => {
  let viewers: Viewers;
  let slidesPath: string;
  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 3, canary: "CANARY" });
    const { facilitator } = viewers.as;
    const [itemId] = await agendaItemIds(facilitator, viewers.conference.roundTableIds.get("africa")!);
    const presentationId = await openPresentation(facilitator, itemId!, {
      abstract: "CANARY summary",
      abstractTranslations: [{ locale: "FR", text: "CANARY résumé" }],
      speakers: [{ name: "Ada CANARY", office: "CANARY office" }, { name: "Ben CANARY" }],
    });
    slidesPath = `/slides/${presentationId}/fr`;
    const headers = { authorization: `Bearer ${facilitator.token}`, "content-type": "application/pdf" };
    await fetch(new URL(slidesPath, server.url), { method: "PUT", headers, body: "%PDF-1.7\n%%EOF\n" });
  });
  const participants = people.filter((person) => !person.endsWith("of another conference"));

  it("shows the items, speakers and slides of a round table only to those whom it admits", async () => {
    const { id } = viewers.conference;
    const items = "agendaItems { title presentation { abstract speakers { name office } slides { path } } }";
    const fields = `sittings { ${items} roundTable { ${items} } } roundTables { presentationSpeakerCount slidesCount }`;
    for (const person of participants) {
      const client = viewers.as[person];
      const conference = await read(client, "conference", id, fields);
      const words = await wordsOf(client, id, "en", "internal-programme");
      expect(await wordsOf(client, id)).not.toMatch(/CANARY|Room \d|Africa|Americas/);
      const sum = (field: string): number => conference.roundTables.reduce((all, table) => all + table[field], 0);
      const isAdmitted = admitted.includes(person);
      expect({
        person,
        inFields: /CANARY|\/slides\//.test(JSON.stringify(conference)),
        inFile: /CANARY|Room 1/.test(words),
        hasSpeakers: words.includes("CANARY summary\nSpeakers:\nAda CANARY · CANARY office\nBen CANARY"),
        counts: [sum("presentationSpeakerCount"), sum("slidesCount")],
        hasSlides: (await download(client, slidesPath)).ok,
      }).toEqual({
        person,
        inFields: isAdmitted,
        inFile: isAdmitted,
        hasSpeakers: isAdmitted,
        counts: isAdmitted ? [2, 1] : [0, 0],
        hasSlides: isAdmitted,
      });
    }
    for (const person of people.filter((person) => !participants.includes(person)))
      expect((await download(viewers.as[person], `/files/programme/${id}/en.docx`)).status).toBe(404);
  });

  it("is a file in each language, with the days and times of the conference", async () => {
    const { id } = viewers.conference;
    const { delegate } = viewers.as;
    expect(await wordsOf(delegate, id)).toMatch(/Tuesday,? 9 April 2019\n09:00–10:00 · Opening ceremony\nMain hall\n/);
    expect(await wordsOf(delegate, id, "fr", "internal-programme")).toMatch(
      /mardi 9 avril 2019[^]*CANARY résumé\nIntervenants/,
    );
    for (const locale of ["AR", "EN", "ES", "FR"]) {
      const { programmeFiles } = await read(
        delegate,
        "conference",
        id,
        `programmeFiles(locale: ${locale}) { format path }`,
      );
      expect(programmeFiles.map(({ format }) => format)).toEqual(["PDF", "DOCX"]);
      for (const { path } of programmeFiles) expect((await download(delegate, path)).status).toBe(200);
    }
  });

  it("keeps a break with tables for everybody, and names no partner in a file or a calendar", async () => {
    const { conference, as } = viewers;
    const lunch = { ...slotAt(10, 10), kind: "BREAK", title: "Lunch" };
    const [lunchId] = await saveSittings(as.secretariat, conference, [lunch]);
    const before = await wordsOf(as.delegate, conference.id);
    await agree(conference, "zm", "ca");
    await arrange(as.secretariat, conference);
    expect(before).toContain("12:00–12:30 · Lunch");
    expect(await wordsOf(as.delegate, conference.id)).toBe(before);
    for (const person of participants) {
      const { sittings } = await read(as[person], "conference", conference.id, "sittings { id isMine }");
      const { path } = await change(
        as[person],
        "createCalendar",
        { conferenceId: conference.id, locale: "EN" },
        "path",
      );
      const calendar = await (await fetch(new URL(path, server.url))).text();
      const uids = calendar.match(/^UID:.*/gm)!;
      const meets = ["delegate", "alternate", "delegate of another region"].includes(person);
      expect([
        person,
        sittings.find(({ id }) => id === lunchId).isMine,
        calendar.match(/(?<=SUMMARY:)(Lunch|Bilateral)/g),
      ]).toEqual([person, true, meets ? ["Lunch", "Bilateral"] : ["Lunch"]]);
      expect(new Set(uids).size).toBe(uids.length);
      expect(calendar).not.toMatch(/Canada|Zambia/);
    }
  });
});

it("the programme of a planned conference loses no item, whatever sittings its round table has", async () => {
  const conference = await buildConference(server, { africanDelegations: 2, state: "PLANNED" });
  const secretariat = await conference.as("secretariat");
  const input = { conferenceId: conference.id, title: "Borders" };
  const roundTableId = (await change(secretariat, "createRoundTable", input, "roundTable { id }")).roundTable.id;
  await change(secretariat, "addAgendaItem", { roundTableId, title: "Biometrics", kind: "INFORMATION" });
  const ending = async (): Promise<string> => (await wordsOf(secretariat, conference.id)).trim();
  const at = (hour: number) => ({ roundTableId, startsAt: `2019-04-11T${hour}:00:00Z` });

  expect(await ending()).toMatch(/Time not set yet\nBorders\n1\.\tBiometrics$/);
  const [id] = await saveSittings(secretariat, conference, [at(10)]);
  expect(await ending()).toMatch(/12:00 · Borders\n1\.\tBiometrics$/);
  await saveSittings(secretariat, conference, [at(14)]);
  expect(await ending()).toMatch(
    /12:00 · Borders\n16:00 · Borders\nOn the agenda of one of the sittings\nBorders\n1\.\tBiometrics$/,
  );
  await saveSittings(secretariat, conference, [{ ...at(10), id, isCancelled: true }]);
  expect(await ending()).toMatch(/12:00 · Cancelled: Borders\n16:00 · Borders\n1\.\tBiometrics$/);
  expect(await wordsOf(secretariat, roundTableId, "en", "report")).toMatch(/Presentations\nBiometrics\n/);
});

it("the programme leaves out a panel at which some member has no seat, and the internal one says what it is", async () => {
  const conference = await buildConference(server, { africanDelegations: 2, organisation: "An observer" });
  const secretariat = await conference.as("secretariat");
  const conferenceId = conference.id;
  const delegationIds = [(await delegationsOf(secretariat, conference)).get("zm")!.id];
  await change(secretariat, "createRoundTable", { conferenceId, title: "Open panel" });
  await change(secretariat, "createRoundTable", { conferenceId, title: "Closed panel", delegationIds });
  const words = await wordsOf(secretariat, conferenceId);
  expect(words.match(/\w+ panel|Plenary$/gm)).toEqual(["Plenary", "Open panel"]);
  expect(await wordsOf(await conference.as("head-ca"), conferenceId)).toBe(words);

  const { internalFiles } = await read(secretariat, "conference", conferenceId, "internalFiles { path }");
  const response = await download(secretariat, internalFiles.find(({ path }) => path.endsWith(".docx")).path);
  const file = new Uint8Array(await response.arrayBuffer());
  expect(response.headers.get("content-disposition")).toContain('filename="internal-programme-');
  expect(await docxParagraphs(file)).toContain("Closed panel");
  expect(await docxFooter(file)).toContain("Confidential. Do not pass on.");
});

it("the programme of a conference is a file also if all its speakers exceed the rows of one query", async () => {
  const { id, as } = await buildConference(server, { africanDelegations: 2, furtherItems: 98 });
  const secretariat = await as("secretariat");
  for (const title of ["Borders", "Ports"]) {
    const { roundTable } = await change(
      secretariat,
      "createRoundTable",
      { conferenceId: id, title },
      "roundTable { id agendaVersion }",
    );
    const items = Array.from({ length: 100 }, (_, index) => ({ title: `${title} ${index}`, kind: "INFORMATION" }));
    await change(secretariat, "changeAgenda", {
      roundTableId: roundTable.id,
      expectedVersion: roundTable.agendaVersion,
      items,
    });
  }
  await server.sql(
    `WITH added AS (
       INSERT INTO presentation (id, round_table_id, agenda_item_id, form)
       SELECT gen_random_uuid(), t.id, i.id, 'PANEL' FROM agenda_item i JOIN round_table t ON t.id = i.round_table_id
       WHERE t.conference_id = $1 RETURNING id)
     INSERT INTO presentation_speaker (id, presentation_id, position, name)
     SELECT gen_random_uuid(), id, n, 'Expert ' || n FROM added, generate_series(1, 20) n`,
    [id],
  );
  expect((await wordsOf(secretariat, id, "en", "internal-programme")).match(/Expert \d/g)).toHaveLength(10_000);
});

it("takes no name with a second dot for a file, because many dots would be slow to match", async () => {
  const statusOf = async (name) => (await fetch(new URL(`/files/programme/1/${name}`, server.url))).status;
  expect([await statusOf("en.docx"), await statusOf("en..docx"), await statusOf("en.a.docx")]).toEqual([401, 404, 404]);
});
