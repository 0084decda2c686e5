import { expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { agree, recordOf, replaceWords } from "../support/drafting.js";
import { downloadRows } from "../support/files.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { expectSuccess, openPoll, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { structured } from "../support/structured-text.js";

const server = useServer();

async function open(africanDelegations: number) {
  const conference = await buildConference(server, { africanDelegations });
  const table = await openRoundTable(conference);
  return { table, heads: [...table.heads.values()], secretariat: await conference.as("secretariat") };
}

/** Closes a ballot in which the first delegation votes, and returns its id. */
async function vote(table: OpenRoundTable, choice: string, recommendationId = table.recommendationId): Promise<string> {
  const ballotId = await openBallot({ ...table, recommendationId }, { tallyVisibility: "HIDDEN" });
  await expectSuccess(table.heads.get("head-zm")!.mutate("castVote", { ballotId, choice }));
  await expectSuccess(table.chair.mutate("closeBallot", { ballotId }));
  return ballotId;
}

const declare = ({ chair }: OpenRoundTable, ballotId: string) =>
  expectSuccess(chair.mutate("declareDecision", { ballotId }));

async function quoting(client: Client, id: string, locale = "EN"): Promise<any[]> {
  const query = `query ($id: ID!, $locale: Locale!) { roundTable(id: $id) { summaryRecord(locale: $locale) {
    sections { sentences { source { id } adoptedText { locale title paragraphs { label text } } } } } } }`;
  const { sections } = (await client.send(query, { id, locale })).data.roundTable.summaryRecord;
  return sections.flatMap(({ sentences }: any) => sentences.filter((one: any) => one.adoptedText));
}

it("has the amended wording of a text from the declaration of its adoption until an annulment", async () => {
  const { table, heads, secretariat } = await open(2);
  const paragraphs = structured("Aware,", "Asks for six reports:", "- on borders");
  const id = await propose(table, "head-zm", { title: "Reports", paragraphs });
  await agree(table.chair, await replaceWords(heads[1]!, id, "six", "two"));
  await declare(table, await vote(table, "AGAINST"));
  const ballotId = await vote(table, "FOR", id);
  expect(await quoting(secretariat, table.id)).toEqual([]);
  await declare(table, ballotId);
  const wording = [
    { label: null, text: "Aware," },
    { label: "1.", text: "Asks for two reports:" },
    { label: "(a)", text: "on borders" },
  ];
  expect(await quoting(heads[1]!, table.id)).toEqual([
    { source: { id: ballotId }, adoptedText: { locale: "EN", title: "Reports", paragraphs: wording } },
  ]);
  expect(await downloadRows(heads[1]!, "summary-record", table.id)).toContainEqual(
    expect.objectContaining({
      record: "ADOPTED_TEXT",
      text: "Reports\n\nAware,\n\n1. Asks for two reports:\n\n(a) on borders",
      source_id: ballotId,
    }),
  );
  await expectSuccess(table.chair.mutate("proposeAnnulment", { ballotId, reason: "Wrong text" }));
  expect((await recordOf(heads[1]!, table.id)).join()).not.toContain("Wrong text");
  await expectSuccess(secretariat.mutate("confirmAnnulment", { ballotId }));
  expect(await quoting(secretariat, table.id)).toEqual([]);
  expect(await recordOf(heads[1]!, table.id)).toContainEqual(
    expect.stringMatching(/Annulled: .* Reason for the annulment: “Wrong text”$/),
  );
});

it("does not put the wording under a failed consensus while the vote that adopts it is not declared", async () => {
  const { table, heads, secretariat } = await open(2);
  const failedId = await openBallot(table, { mode: "CONSENSUS" });
  await expectSuccess(heads[1]!.mutate("objectToConsensus", { ballotId: failedId, reason: "Too early." }));
  await declare(table, failedId);
  const ballotId = await openBallot(table, { tallyVisibility: "LIVE" });
  await expectSuccess(heads[0]!.mutate("castVote", { ballotId, choice: "FOR" }));
  await expectSuccess(table.chair.mutate("closeBallot", { ballotId }));
  expect(await quoting(secretariat, table.id)).toEqual([]);
  await declare(table, ballotId);
  expect(await quoting(secretariat, table.id)).toMatchObject([{ source: { id: ballotId } }]);
});

it("has the adopted wording in another language only if the translation is checked", async () => {
  const { table, secretariat } = await open(1);
  const translation = { recommendationId: table.recommendationId, expectedVersion: 1, text: "Traduit." };
  await expectSuccess(secretariat.mutate("fileTranslation", { ...translation, locale: "FR", isConformed: true }));
  await expectSuccess(secretariat.mutate("fileTranslation", { ...translation, locale: "ES", isConformed: false }));
  await declare(table, await vote(table, "FOR"));
  const inLanguage = async (locale: string) => (await quoting(secretariat, table.id, locale))[0].adoptedText;
  expect(await inLanguage("FR")).toMatchObject({ locale: "FR", paragraphs: [{ text: "Traduit." }] });
  expect(await inLanguage("ES")).toMatchObject({
    locale: "EN",
    paragraphs: [{ text: expect.stringMatching(/^Grant/) }],
  });
});

it("has corrected votes beside the unchanged result, once that is declared", async () => {
  const { table, heads } = await open(2);
  const ballotId = await vote(table, "FOR");
  const intention = { ballotId, choice: "AGAINST", statement: "Our phone failed." };
  await expectSuccess(heads[1]!.mutate("recordVoteIntention", intention));
  expect((await recordOf(table.chair, table.id)).join()).not.toContain("intended");
  await declare(table, ballotId);
  expect((await recordOf(heads[0]!, table.id)).join()).toContain(
    "Adopted: 1 for, 0 against, 0 abstaining. Kenya later stated that it had intended to vote against. " +
      "It added: “Our phone failed.” This does not change the result.",
  );
});

it("has the polls that have ended, and only the results that were shown", async () => {
  const { table, heads } = await open(5);
  const { chair } = table;
  const presentationId = await openPresentation(chair, table.agendaItemId);
  const polls = async () => (await recordOf(chair, table.id)).filter((text) => text.startsWith("In a poll"));
  const run = async (values: object, choices: number[]): Promise<string> => {
    const pollId = await openPoll(chair, presentationId, values);
    await Promise.all(heads.map((head, index) => head.mutate("answerPoll", { pollId, choices: [choices[index]] })));
    return pollId;
  };
  const pollId = await run({}, [1, 1, 1, 2, 2]);
  expect(await polls()).toEqual([]);
  await expectSuccess(chair.mutate("closePoll", { pollId }));
  const asked = "In a poll, the participants were asked: “Do you agree?” Answers: 5.";
  expect(await polls()).toEqual([`${asked} The results were not shown.`]);
  await expectSuccess(chair.mutate("showPollResults", { pollId }));
  const scale = await run({ kind: "SCALE", options: ["No", "Fully"] }, [1, 3, 5, 5, 5]);
  for (const step of ["closePoll", "showPollResults"]) await expectSuccess(chair.mutate(step, { pollId: scale }));
  expect(await polls()).toEqual([
    `${asked} Yes: 3. No: 2.`,
    `${asked} Rating 1 (No): 1. Rating 2: 0. Rating 3: 1. Rating 4: 0. Rating 5 (Fully): 3.`,
  ]);
});

it("does not call an item pending that the chair left after a decision, or any item after the close", async () => {
  const { table } = await open(1);
  const { chair, id: roundTableId } = table;
  const [first, second] = (await chair.run("Room", { roundTableId })).data.roundTable.agendaItems;
  const takeUp = ({ id }: { id: string }) => expectSuccess(chair.mutate("takeUpAgendaItem", { agendaItemId: id }));
  const states = async () => (await recordOf(chair, roundTableId)).filter((text) => /\bitem\b/.test(text));
  const other = await propose(table, "head-zm", { title: "Other", text: "Asks for more." });
  expect(await states()).toEqual(["The item is under discussion.", "The item is pending."]);
  await declare(table, await vote(table, "FOR"));
  await takeUp(second);
  expect((await states())[0]).toMatch(/^The item was decided in part\. No decision was taken on \S+R\.2\.$/);
  await takeUp(first);
  await declare(table, await vote(table, "AGAINST", other));
  await takeUp(second);
  expect(await states()).toEqual(["The item was decided.", "The item is under discussion."]);
  await expectSuccess(chair.mutate("closeRoundTable", { roundTableId }));
  expect(await states()).toEqual(["The item was decided.", "No decision on the item was recorded."]);
});

it("keeps the people who served, and does not change with appointments after the close", async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const [secretariat, roundTableId] = [await conference.as("secretariat"), conference.roundTableIds.get("africa")!];
  const send = (name: string, input: object, fields?: string) => expectSuccess(secretariat.mutate(name, input, fields));
  const participationId = await participationOf(await conference.as("facilitator-plenary"));
  const appoint = async (role: string) =>
    (await send("appoint", { roundTableId, participationId, role }, "appointment { id }")).appointment.id;
  await send("endAppointment", { appointmentId: await appoint("RAPPORTEUR") });
  const table = await openRoundTable(conference);
  await send("endAppointment", { appointmentId: await appoint("VICE_CHAIR") });
  await send("endAppointment", { appointmentId: await appoint("VICE_CHAIR") });
  const ballotId = await vote(table, "FOR");
  await declare(table, ballotId);
  await send("closeRoundTable", { roundTableId });
  const read = async () => ({
    record: await downloadRows(secretariat, "summary-record", roundTableId),
    result: await downloadRows(secretariat, "ballot-result", ballotId),
    attended: (await downloadRows(secretariat, "attendance", roundTableId)).map((row: any) => row.attended),
  });
  const before = await read();
  const officers = before.record.filter((row: any) => row.source_type === "Appointment");
  expect(officers.map((row: any) => row.text)).toEqual([
    "Facilitator africa was appointed facilitator.",
    "Rapporteur africa was appointed rapporteur.",
    "Facilitator plenary was appointed vice-chair.",
  ]);
  for (const { source_id: appointmentId } of officers) await send("endAppointment", { appointmentId });
  await appoint("FACILITATOR");
  for (const { id } of await server.sql("SELECT id FROM delegate WHERE conference_id = $1", [conference.id]))
    await send("withdrawDelegate", { delegateId: id });
  expect(await read()).toEqual(before);
  expect((await secretariat.send(`{ node(id: "${officers[0].source_id}") { id } }`)).data.node).not.toBeNull();
});
