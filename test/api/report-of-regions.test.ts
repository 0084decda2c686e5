import { expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { agree, replaceWords } from "../support/drafting.js";
import { docxParagraphs, pdfWords } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { adoptInRegion, decideText, mergeTexts, takeOut, textsTitled } from "../support/report-back.js";
import { meetAndReturn } from "../support/returned-texts.js";
import { useServer } from "../support/server.js";
import { bringBack, openMeeting, proposeText, rank, split } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";

const server = useServer();

async function wordsOf(client: Client, kind: string, id: string, file = "en.docx"): Promise<string> {
  const response = await download(client, `/files/${kind}/${id}/${file}`);
  expect(response.status).toBe(200);
  expect([response.headers.get("cache-control"), response.headers.get("etag")]).toEqual(["private, no-store", null]);
  const bytes = new Uint8Array(await response.arrayBuffer());
  if (file.endsWith(".docx")) return (await docxParagraphs(bytes)).join("\n");
  return pdfWords(bytes)
    .map(({ text }) => text)
    .join(" ");
}

/** Africa and Europe bring priorities and texts, and the Americas nothing. Each region keeps a word to itself. */
async function meet() {
  const meeting = await openMeeting(server, "KE ZM FR PE", { agenda: ["Borders"] });
  const { chair, heads, agendaItemId } = meeting;
  const [kenya, zambia, france, peru] = Object.values(heads) as [Client, Client, Client, Client];
  const { AFRICA: africa, EUROPE: europe, AMERICAS: americas } = await split(chair, agendaItemId);
  const ideaId = await postIdea(kenya, africa!.breakoutId, "Baobab");
  await postIdea(france, europe!.breakoutId, "Edelweiss");
  await postIdea(peru, americas!.breakoutId, "Sequoia");
  await rank(chair, kenya, africa!, ["Training", "Money"]);
  await rank(chair, france, europe!, ["Training", "Money"]);
  for (const title of ["Replies", "Scanners"]) await adoptInRegion(chair, kenya, africa!, title);
  for (const title of ["Replies", "Registers", "Fees"]) await adoptInRegion(chair, france, europe!, title);
  await decideText(chair, await proposeText(kenya, africa!, "Savanna"), [
    [kenya, "FOR"],
    [zambia, "AGAINST"],
  ]);
  await proposeText(france, europe!, "Fjord");
  await bringBack(chair, agendaItemId);
  return { ...meeting, kenya, zambia, france, peru, ideaId, africa: africa! };
}

it("the report has the decisions with their regions, then every region that met, then the attendance", async () => {
  const { chair, kenya, france, roundTableId, agendaItemId } = await meet();
  const idOf = async (title: string) => (await textsTitled(chair, roundTableId, title))[0]!;
  const report = (client = kenya) => wordsOf(client, "report", roundTableId);
  const twins = await textsTitled(chair, roundTableId, "Replies");
  await decideText(chair, await mergeTexts(chair, agendaItemId, twins, "Fast replies"));
  await takeOut(chair, france, await idOf("Scanners"));

  await step("a text that was taken out is not decided, and the sources of a merged one are not listed", async () => {
    const [undecided] = /\nNot decided\n[^]*?Work in the regions/.exec(await report())!;
    expect(undecided).toMatch(/Scanners\n.*\nFrom: Africa\nNo consensus\n/);
    expect(undecided).not.toContain("Replies");
  });

  await step("a result that is not announced is in nobody's report", async () => {
    const input = { recommendationId: await idOf("Fees"), tallyVisibility: "TURNOUT" };
    const ballotId = (await change(chair, "openBallot", input, "ballot { id }")).ballot.id;
    await change(kenya, "castVote", { ballotId, choice: "FOR" });
    await change(france, "castVote", { ballotId, choice: "AGAINST" });
    await change(chair, "closeBallot", { ballotId });
    expect(await report(chair)).toMatch(/Fees\n.*\nFrom: Europe\nNo result announced/);
    await change(chair, "declareDecision", { ballotId });
  });

  await agree(chair, await replaceWords(france, await idOf("Scanners"), "cars", "lorries"));
  await decideText(chair, await idOf("Scanners"));
  await change(chair, "closeRoundTable", { roundTableId });
  const words = (await report()).replace(/\S+\/R\.(\d+)/g, "R.$1");

  await step("decisions come first", async () => {
    expect(words).toContain("Report of the meeting\nDecisions on item 1: Borders\n");
    expect(words).toContain("Scanners\nFrom: Africa · Changed in the plenary\nR.2 · Adopted by consensus\n1.\tUrges");
    expect(words).toContain("Fast replies\nMerged from the texts of: Africa, Europe\nR.6 · Adopted by consensus\n");
    expect(words).toContain("Fees\nR.5\nFrom: Europe\nNot adopted after a tie: 1 for, 1 against, 0 abstaining\n");
    expect(words).not.toMatch(/Objections|No consensus|Kenya|France|Provisional/);
  });

  await step("each region finds its work", async () => {
    expect(words).toContain("Delegations\n1\nTraining\nAfrica, Europe\n2\n");
    expect(words).toMatch(
      /\nAfrica\n.*\n.*\n.*\n1\nTraining\n1 of 1\nForwarded text\n.*\nReplies\nR.1\nMerged into R.6\nAdopted\n/,
    );
    expect(words).toContain("\nScanners\nR.2\nChanged in the plenary\nAdopted\n");
    expect(words).toContain("\nAmericas\nAmericas brought neither priorities nor a text to the plenary.\n");
    expect(words.trim()).toMatch(
      /\nRegisters\nR.4\nNot decided\n[^]*\nAttendance\n4 of 4 member delegations attended\.$/,
    );
  });

  await step("both files exist in all languages, without a gap in their sentences", async () => {
    const { fullReportFiles } = await read(kenya, "roundTable", roundTableId, "fullReportFiles { kind format }");
    expect(fullReportFiles).toEqual(["PDF", "DOCX"].map((format) => ({ kind: "FULL_REPORT", format })));
    for (const kind of ["report", "full-report"])
      for (const language of ["ar", "es", "fr"])
        expect(await wordsOf(chair, kind, roundTableId, `${language}.docx`)).not.toMatch(
          /undefined|null|plenary|Africa/,
        );
  });
});

it("a note says when priorities in other words were joined", async () => {
  const { chair, roundTableId, agendaItemId } = await meet();
  const report = () => wordsOf(chair, "report", roundTableId);
  expect(await report()).not.toContain("joined under one title");
  const fields = "priorityTable { reports { topics { id } } }";
  const { reports } = (await read(chair, "agendaItem", agendaItemId, fields)).priorityTable;
  const topicIds = [reports[0].topics[0].id, reports[1].topics[1].id];
  await change(chair, "createPriorityRow", { roundTableId, topicIds, title: "Means" });
  expect(await report()).toContain("joined under one title");
});

it("a replaced translation is no change of a text", async () => {
  const { chair, roundTableId, texts } = await meetAndReturn(server, { workingLanguages: ["EN", "FR"] });
  const input = { recommendationId: (await texts())[1].id, expectedVersion: 1, locale: "FR", isConformed: true };
  await change(chair, "fileTranslation", { ...input, text: "Recomande de former." });
  await change(chair, "fileTranslation", {
    expectedText: "Recomande de former.",
    ...input,
    text: "Recommande de former.",
    isConformed: false,
    replacesConformed: true,
  });
  const { currentVersion } = await read(chair, "recommendation", input.recommendationId, "currentVersion { number }");
  expect(currentVersion.number).toBe(2);
  expect(await wordsOf(chair, "report", roundTableId)).not.toContain("Changed in the plenary");
});

it("nobody gets the unpublished work of another region", async () => {
  const { chair, kenya, france, peru, roundTableId, africa, ideaId } = await meet();
  const { accessCode } = await change(chair, "openHallScreen", { roundTableId }, "accessCode");
  const readers = [chair, kenya, france, peru, await server.signIn(accessCode)];
  const SECRETS = ["Baobab", "Savanna", "Edelweiss", "Fjord", "Sequoia"];
  const secretsIn = (words: string): string[] => SECRETS.filter((word) => words.includes(word));
  const full = (reader: Client, file?: string) => wordsOf(reader, "full-report", roundTableId, file);

  await step("neither while the secretariat's file is written, nor when it is in the cache", async () => {
    for (const file of ["en.pdf", "en.pdf", "en.docx", "en.docx"]) {
      const files = await Promise.all(readers.map((reader) => full(reader, file)));
      expect(files.map(secretsIn)).toEqual([SECRETS, ["Baobab", "Savanna"], ["Edelweiss", "Fjord"], ["Sequoia"], []]);
    }
    expect((await download(france, `/files/full-report/${africa.roundTableId}/en.docx`)).status).toBe(404);
  });

  await step("the report is the same for all", async () => {
    const files = await Promise.all(readers.map((reader) => wordsOf(reader, "report", roundTableId)));
    expect(new Set(files).size).toBe(1);
    expect(secretsIn(files[0]!)).toEqual([]);
  });

  await step(
    "the internal record begins with its confidential regions, and names delegations only at its end",
    async () => {
      const [body, attendance] = (await full(chair)).split("\nAttendance\n");
      expect(body).toMatch(/not for circulation\nConfidential.*: Africa, Americas, Europe\.\n/);
      expect(body).toMatch(/Text: Savanna\n.* · Not adopted after a tie: 1 for, 1 against, 0 abstaining\n1\.\tUrges/);
      expect(body).toContain("\nAmericas · Idea\nKind\nSupport\nSequoia\n");
      expect(body).not.toMatch(/Kenya|France|Peru/);
      expect(attendance).toContain("Members that attended (4)\nFrance, Kenya, Peru, Zambia");
      expect(await full(kenya)).toMatch(/Confidential.*: Africa\.\n/);
      expect(await full(readers.at(-1)!)).not.toContain("Confidential");
    },
  );

  await step("an erased idea is in no later file", async () => {
    await change(chair, "eraseText", { textId: ideaId });
    for (const file of ["en.pdf", "en.docx"])
      for (const reader of [chair, kenya]) expect(await full(reader, file)).not.toMatch(/Baobab|erased/);
  });
});

it("a meeting without regions or agenda has its title once, and its ideas only in the internal record", async () => {
  const { chair, heads, roundTableId, agendaItemId, openBallot, decide } = await openMeeting(server, "KE");
  await decide(await openBallot({ mode: "CONSENSUS" }));
  await postIdea(heads["KE"]!, await openBreakout(chair, agendaItemId), "Baobab");
  const [report, full] = await Promise.all(["report", "full-report"].map((kind) => wordsOf(chair, kind, roundTableId)));
  for (const words of [report!, full!]) {
    expect(words.match(/Stolen cars/g)).toHaveLength(1);
    expect(words).toContain("\nDecisions\nPorts\n");
    expect(words).not.toMatch(/region|plenary/i);
  }
  expect([report!.includes("Baobab"), full!.includes("Baobab")]).toEqual([false, true]);
});
