import { expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, rankAndReport } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { adoptWithSlip, issueCorrigendum, MONTHS } from "../support/corrigenda.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { startRoundTable } from "../support/joining.js";
import { openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { recommendationOf } from "../support/texts.js";
import { admitted, outsiders, signInViewers } from "../support/viewers.js";

const server = useServer();

async function wordsOf(client: Client, id: string, language = "en", kind = "report"): Promise<string> {
  const response = await download(client, `/files/${kind}/${id}/${language}.docx`);
  expect(response.status).toBe(200);
  return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("\n");
}

it("the report of a region has its priorities, its corrected texts and what is not decided", async () => {
  const { conference, as } = await signInViewers(server, { africanDelegations: 2 });
  const africa = await openRoundTable(conference);
  const { id, chair } = africa;
  const heads = [...africa.heads.values()];
  const head = heads[0]!;
  const breakoutId = await openBreakout(chair, africa.agendaItemId);
  await createTopic(chair, breakoutId, "Money");
  const topicId = await createTopic(chair, breakoutId, "Training");
  await rankAndReport(chair, heads, breakoutId, [[topicId], [topicId]]);
  const textId = await adoptWithSlip(conference, africa);
  await issueCorrigendum(chair, await conference.as("secretariat"), textId, MONTHS);
  const agendaItemId = (await agendaItemIds(chair, id))[1];
  for (const name of ["takeUpAgendaItem", "deferAgendaItem"]) await change(chair, name, { agendaItemId });

  await step("everybody at the round table gets the same, and nobody else gets it", async () => {
    const words = await wordsOf(head, id);
    expect(words).toMatch(/Replies \(Corr\.1\)[^]*Adopted: 1 for[^]*within three months[^]*1\nTraining\n2/);
    expect(words).toMatch(/Not decided\n[^]*\/AFR\/R\.1 · Item 1\n[^]*Item 2, .*, was deferred/);
    for (const person of admitted) expect(await wordsOf(as[person], id)).toBe(words);
    for (const person of outsiders) expect((await download(as[person], `/files/report/${id}/en.docx`)).ok).toBe(false);
  });

  await step("it is in the reader's language, in every format that is offered", async () => {
    expect(await wordsOf(head, id, "fr")).toContain("Demande une réponse dans les trois mois");
    const { reportFiles } = await read(head, "roundTable", id, "reportFiles(locale: AR) { format path }");
    expect(reportFiles.map(({ format }: any) => format)).toEqual(["PDF", "DOCX"]);
    for (const { path } of reportFiles) expect((await download(head, path)).status).toBe(200);
  });

  await step("a screen can ask for the beginning of a text", async () => {
    const fields = (limit: number) => `correctedText(locale: FR, paragraphLimit: ${limit}) { paragraphs { text } }`;
    const { correctedText } = await recommendationOf(head, textId, fields(1));
    expect(correctedText.paragraphs).toEqual([{ text: expect.stringContaining("trois mois") }]);
    const { errors } = await head.send(`{ recommendation(id: "${textId}") { ${fields(-1)} } }`);
    expect(errors).toMatchObject([{ extensions: { code: "BAD_USER_INPUT" } }]);
  });

  await step("the plenary's report has the priorities of the regions, but not their texts", async () => {
    const words = await wordsOf(head, conference.roundTableIds.get("plenary")!);
    expect(words).toMatch(/No text was adopted[^]*\nAfrica\n[^]*Training/);
    expect(words).not.toContain("Replies");
  });
});

it("the files of a lone round table wait for the announcement, and are provisional unless it is closed", async () => {
  const table = await startRoundTable(server);
  const { chair, conferenceId, roundTableId } = table;
  const zambia = (await table.join("ZM", "KE"))[0]!;
  const ballotId = await table.openBallot({ tallyVisibility: "TURNOUT" });
  await change(zambia, "castVote", { ballotId, choice: "FOR" });
  await change(chair, "closeBallot", { ballotId });
  expect(await wordsOf(zambia, roundTableId)).toMatch(/No text was adopted\.\nNot decided\nText\nOutcome\nPorts/);

  await change(chair, "declareDecision", { ballotId });
  await change(chair, "closeRoundTable", { roundTableId });
  const both = async () =>
    (await wordsOf(zambia, roundTableId)) + (await wordsOf(zambia, conferenceId, "en", "conclusions"));
  expect(await both()).toContain("Decisions\nPorts");
  expect(await both()).not.toMatch(/provisional|so far|plenary|region|not decided/i);

  await change(chair, "reopenRoundTable", { roundTableId, reason: "Closed too early." });
  expect(await both()).toMatch(/Provisional[^]*adopted so far/);
});

it("counts the reservations to a consensus, and names no delegation", async () => {
  const meeting = await startRoundTable(server);
  const [kenya] = await meeting.join("KE");
  const ballotId = await meeting.openBallot({ mode: "CONSENSUS" });
  await meeting.decide(ballotId);
  await change(kenya!, "recordVoteIntention", {
    ballotId,
    choice: "FOR",
    isReservation: true,
    statement: "Not for river ports.",
  });
  const words = await wordsOf(meeting.chair, meeting.roundTableId);
  expect(words).toMatch(/Adopted by consensus\nReservations: 1\./);
  expect(words).not.toContain("Kenya");
});
