import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { negotiatingRowsOf } from "../support/negotiating-text.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, proposeText, type TestText } from "../support/texts.js";

const server = useServer();
let plenary: OpenRoundTable;
let [secretariat, sponsor, mover]: Client[] = [];
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 3 });
  plenary = await openRoundTable(conference, "plenary", conference.africanHeads);
  secretariat = await conference.as("secretariat");
  [sponsor, mover] = conference.africanHeads.map((ref) => plenary.heads.get(ref)!);
});

async function amend({ id }: TestText, change: object): Promise<string> {
  const input = { recommendationId: id, expectedVersion: 1, ...change };
  return (await mover!.mutate("proposeAmendment", input, "amendment { id }")).amendment.id;
}

function reword(text: TestText, index: number, from: string, to: string): Promise<string> {
  const paragraphId = text.paragraphIds[index];
  return amend(text, { kind: "REPLACE", paragraphId, text: PARAGRAPHS[index]!.text.replace(from, to) });
}

const idsOf = (amendments: any[]): string[] => amendments.map(({ id }) => id);
const bracketed = ({ pieces }: any): string =>
  pieces
    .map(({ text, options }: any) =>
      options.length === 0 ? text : [{ text }, ...options].map((one) => `[${one.text}]`).join(""),
    )
    .join("");

it("shows the open amendments of all kinds in their places, and no settled one", async () => {
  const text = await proposeText(sponsor!, plenary.agendaItemId, "Access to databases");
  const [first, second, third, fourth, fifth] = text.paragraphIds;
  const monthly = await reword(text, 3, "year", "month");
  await reword(text, 3, "every", "each");
  await mover!.mutate("withdrawAmendment", { amendmentId: await reword(text, 3, "Invites", "Urges") });
  const several = await amend(text, {
    title: "Access to records",
    changes: [
      { kind: "DELETE", paragraphId: first },
      { kind: "ADD", afterParagraphId: third, text: "Welcomes mobile kits." },
      { kind: "MOVE", paragraphId: fifth },
    ],
  });

  const rows = await negotiatingRowsOf(sponsor!, text.id);
  expect(rows.map((row) => [row.kind, row.paragraph?.label, row.anchorId, bracketed(row)])).toEqual([
    ["TITLE", undefined, first, "Access to [databases][records]"],
    ["CURRENT", null, first, PARAGRAPHS[0].text],
    ["CURRENT", null, second, PARAGRAPHS[1].text],
    ["MOVED_HERE", "3.", second, PARAGRAPHS[4].text],
    ["CURRENT", "1.", third, PARAGRAPHS[2].text],
    ["ADDED", undefined, third, "Welcomes mobile kits."],
    [
      "CURRENT",
      "2.",
      fourth,
      "Invites member countries to share their experience [every year][every month][each year].",
    ],
    ["CURRENT", "3.", fifth, PARAGRAPHS[4].text],
  ]);
  expect(idsOf(rows[6].pieces[1].options[0].amendments)).toEqual([monthly]);
  for (const named of [rows[1].deletedBy, rows[3].proposedBy, rows[5].proposedBy, rows[7].movedBy])
    expect(idsOf(named)).toEqual([several]);
});

it("shows translated paragraphs in the reader's language, and names the amendments that lack a translation", async () => {
  const text = await proposeText(sponsor!, plenary.agendaItemId);
  const french = "Invite les pays membres à partager leur expérience chaque année.";
  const paragraphs = text.paragraphIds.map((paragraphId, at) => ({
    paragraphId,
    text: at === 3 ? french : `Texte ${at}.`,
  }));
  await secretariat!.mutate("fileTranslation", {
    recommendationId: text.id,
    expectedVersion: 1,
    locale: "FR",
    paragraphs,
    isConformed: false,
  });
  const amendmentId = await reword(text, 3, "year", "month");
  await secretariat!.mutate("fileAmendmentTranslation", {
    amendmentId,
    locale: "FR",
    text: french.replace("année", "mois"),
  });
  const untranslated = await reword(text, 3, "Invites", "Urges");
  await amend(text, { kind: "ADD", afterParagraphId: text.paragraphIds[3], text: "Welcomes mobile kits." });

  const [translated, original] = (await negotiatingRowsOf(sponsor!, text.id, "FR")).slice(-3);
  expect(translated).toMatchObject({ locale: "FR", paragraph: { text: french }, untranslated: [{ id: untranslated }] });
  expect(bracketed(translated)).toBe("Invite les pays membres à partager leur expérience chaque [année][mois].");
  expect(original).toMatchObject({ locale: "EN", untranslated: [] });
  expect(bracketed(original)).toBe("Welcomes mobile kits.");
});
