import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import type { GraphQLEnumType } from "graphql";
import { agree, arrange, saveSittings, slotAt } from "../support/bilaterals.js";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openConsultation, submitAnswer } from "../support/consultation.js";
import { download } from "../support/files.js";
import { openRoundTable } from "../support/open-round-table.js";
import { type EventRange, Probe } from "../support/probe.js";
import { publishedSchema } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { bringBack, declare, rank, split, voteFor } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";

// A token for all conferences would join those of other files.
const server = useServer({});

/** Each confidential text has this word, which the probe searches for, and its marker. */
const WORD = "quokka";
const MARKERS = { answer: "answer7f3a", table: "table7f3a", draft: "draft7f3a", staffDraft: "staff7f3a" };
const PRIVATE_TABLE = "a private round table";

/** Zambia owns the answer, the draft and the bilateral meeting. All private work is that of Africa. */
interface Reader {
  readonly name: string;
  /** Its row in docs/trust/visibility.md. */
  readonly row: string;
  readonly client: Client;
  readonly isOwner?: boolean;
  readonly isAdmitted?: boolean;
}

/** Whether a fact of the probe reveals the thing in a column of the table. */
type Secrets = Record<string, (fact: string) => boolean>;

it("each reader finds the confidential things that the manual allows and no others, around a split", async () => {
  const conference = await buildConference(server, { africanDelegations: 4, organisation: "An organisation" });
  const secretariat = await conference.as("secretariat");
  const conferenceId = conference.id;
  const starts = (await read(secretariat, "conference", conferenceId, "roundTables { id liveCursor }")).roundTables;
  const { secrets, hiddenIds, consultationId, africa, plenary } = await plant(conference);
  const readers = await signInReaders(conference);
  const probe = new Probe({ text: WORD, locale: "EN", parentId: africa.agendaItemId });

  const check = async (phase: string, isClosed: boolean): Promise<void> => {
    const ranges: EventRange[] = [];
    for (const { id: roundTableId, liveCursor: after } of starts) {
      const titleTranslations = [{ locale: "ES", text: phase }];
      const last = await change(
        secretariat,
        "changeRoundTable",
        { roundTableId, titleTranslations },
        "roundTable { liveCursor }",
      );
      ranges.push({ roundTableId, after, last: last.roundTable.liveCursor });
    }
    const readAs = async ({ name, client }: Reader) => {
      const facts = [
        ...(await probe.readFields(client)),
        ...(await probe.readEvents(client, conferenceId, ranges)),
        ...(await readOwnFiles(client, conferenceId)),
      ];
      const files = await probe.readFiles(client);
      return { name, files, evidence: evidenceOf([...facts, ...[...files.values()].flat()], secrets) };
    };
    // The first two may read most, so the probe knows their ids and files when it reads as the others.
    const results = await Promise.all(readers.slice(0, 2).map(readAs));
    results.push(...(await Promise.all(readers.slice(2).map(readAs))));
    const found = Object.fromEntries(results.map(({ name, evidence }) => [name, evidence]));
    expect(found).toEqual(Object.fromEntries(readers.map((reader) => [reader.name, allowedTo(reader, isClosed)])));
    const outsider = results.find(({ name }) => name === "a delegate of another region")!;
    expectFilesToSendOn(
      results.flatMap(({ files }) => [...files]),
      outsider.files,
      secrets,
    );
  };

  await step("before the split", () => check("Antes", false));
  await step("during the split", async () => {
    await change(secretariat, "closeConsultation", { consultationId });
    const { AFRICA: region } = await split(secretariat, plenary.agendaItemId, { hidesNames: true });
    hiddenIds.push(await postIdea(africa.heads.get("head-ng")!, region!.breakoutId, HIDDEN_IDEA));
    await rank(secretariat, africa.heads.get("head-zm")!, region!, ["Water", "Roads"]);
    await check("Durante", true);
  });
  await step("after the split", async () => {
    await bringBack(secretariat, plenary.agendaItemId);
    await change(secretariat, "publishThemes", { consultationId, expectedVersion: 1 });
    const { recommendationId } = plenary;
    for (const locale of ["AR", "FR", "ES"]) {
      const translation = { recommendationId, expectedVersion: 1, locale, text: locale, isConformed: true };
      await change(secretariat, "fileTranslation", translation);
    }
    await declare(
      plenary.chair,
      await voteFor(plenary.chair, [...plenary.heads.values()].slice(0, 2), recommendationId),
    );
    const draft = { conferenceId, preamble: [], expectedVersion: 0, recommendationIds: [recommendationId] };
    await change(secretariat, "arrangeConclusions", draft);
    await check("Después", true);
  });
  expect(new Set(probe.files.values())).toEqual(new Set(valuesOf("FileKind")));
}, 600_000);

const HIDDEN_IDEA = `Our neighbour shelters ${WORD} smugglers`;

const valuesOf = (name: string): string[] =>
  (publishedSchema.getType(name) as GraphQLEnumType).getValues().map((value) => value.name);

async function plant(conference: TestConference) {
  const secretariat = await conference.as("secretariat");
  const consultationId = await openConsultation(secretariat, conference.id);
  const africa = await openRoundTable(conference);
  const plenary = await openRoundTable(conference, "plenary", ["head-zm", "head-ke", "head-ca", "head-us"]);
  const { agendaItemId, chair, heads, recommendationId } = africa;
  const zambia = heads.get("head-zm")!;
  const textOf = (marker: string) => ({ agendaItemId, title: `${WORD} ${marker}`, text: `${WORD} ${marker}` });

  await submitAnswer(zambia, consultationId, `${WORD} ${MARKERS.answer}`);
  await change(zambia, "createPrivateDraft", textOf(MARKERS.draft));
  await change(chair, "createPrivateDraft", { ...textOf(MARKERS.staffDraft), isChairsText: true });

  const { title } = textOf(MARKERS.table);
  await change(zambia, "proposeRecommendation", textOf(MARKERS.table));
  await change(chair, "addAgendaItem", { roundTableId: africa.id, title, kind: "DISCUSSION" });
  await change(zambia, "postComment", { recommendationId, body: title });
  await change(zambia, "postComment", { recommendationId, body: title, audience: "PUBLIC" });
  const sitting = { roundTableId: africa.id, title, startsAt: "2019-04-11T10:00:00Z" };
  const [slotId] = await saveSittings(secretariat, conference, [{ ...slotAt(8, 2), title: "Coffee" }, sitting]);

  await agree(conference, "zm", "us");
  await arrange(secretariat, conference);

  const breakoutId = await openBreakout(chair, agendaItemId, { hidesNames: true });
  const hiddenIds = [await postIdea(heads.get("head-ng")!, breakoutId, HIDDEN_IDEA)];

  const author = [...(await idsOf(conference, "NG")), "Nigeria", "Head of NG"];
  const partners = [...(await idsOf(conference, "ZM")), ...(await idsOf(conference, "US"))];
  const has = (fact: string, words: readonly string[]): boolean => words.some((word) => fact.includes(word));
  const secrets: Secrets = {
    "answers to a consultation": (fact) => fact.includes(MARKERS.answer),
    "hidden authors of ideas": (fact) => has(fact, author) && has(fact, [HIDDEN_IDEA, ...hiddenIds]),
    [PRIVATE_TABLE]: (fact) => fact.includes(MARKERS.table),
    "a delegation's private draft": (fact) => fact.includes(MARKERS.draft),
    "the staff's private draft": (fact) => fact.includes(MARKERS.staffDraft),
    "bilateral partners": (fact) =>
      has(fact, partners) && has(fact, [slotId!, "BilateralRequest", "BILATERAL", "Bilateral meeting"]),
  };
  return { secrets, hiddenIds, consultationId, africa, plenary };
}

/** Returns the ids of a country's delegation, of its delegate and of that person's participation. */
async function idsOf({ id }: TestConference, country: string): Promise<string[]> {
  const [row] = await server.sql(
    `SELECT ARRAY[d.id, m.id, m.participation_id]::text[] AS ids FROM delegation d JOIN delegate m ON m.delegation_id = d.id
     WHERE d.conference_id = $1 AND d.country_code = $2`,
    [id, country],
  );
  return row.ids;
}

async function signInReaders(conference: TestConference): Promise<Reader[]> {
  const { id: conferenceId, as, codes, roundTableIds } = conference;
  const secretariat = await as("secretariat");
  const [roundTableId, [, , participationId]] = [roundTableIds.get("africa"), await idsOf(conference, "KE")];
  await change(secretariat, "appoint", { roundTableId, participationId, role: "VICE_CHAIR" });

  const signedIn = await as("head-gh");
  await change(secretariat, "withdrawDelegate", { delegateId: (await idsOf(conference, "GH"))[1] });
  const again = await server.client().execute("SignIn", { accessCode: codes.get("head-gh") });
  const withdrawn = server.client(again.accessToken ?? signedIn.token);

  const board = await change(secretariat, "createApiToken", { conferenceId, name: "Results board" }, "token");
  const scopes = valuesOf("ApiTokenScope").flatMap((scope) => ["--scope", scope]);
  const { out } = await runCommand(server, "token", ["create", "--name", "Back end", "--conference", "all", ...scopes]);
  const [delegate, chair, observer, token] = ["a delegate", "a chair without a seat", "an observer", "an API token"];
  return [
    { name: "the secretariat", row: "the secretariat", client: secretariat },
    { name: "the owner", row: delegate, client: await as("head-zm"), isOwner: true, isAdmitted: true },
    { name: "a delegate of another region", row: delegate, client: await as("head-ca") },
    { name: "the lead", row: "a lead", client: await as("head-ke"), isAdmitted: true },
    { name: "the region's chair", row: chair, client: await as("facilitator-africa"), isAdmitted: true },
    { name: "another region's chair", row: chair, client: await as("facilitator-americas") },
    { name: "the region's observer", row: observer, client: await as("observer-africa"), isAdmitted: true },
    { name: "an observer in the plenary", row: observer, client: await as("head-org") },
    { name: "a withdrawn delegate", row: "a withdrawn person", client: withdrawn },
    { name: "a token without scopes", row: token, client: server.client(board.token) },
    { name: "a token for all conferences with all scopes", row: token, client: server.client(out.trim()) },
  ];
}

/** The files that no `DocumentFile` lists. */
async function readOwnFiles(client: Client, conferenceId: string): Promise<string[]> {
  const { data } = await client.send(
    `mutation { createCalendar(input: { conferenceId: "${conferenceId}", locale: EN }) { ... on CreateCalendarSuccess { path } } }`,
  );
  const paths = ["/personal-data.json", data?.createCalendar?.path ?? []].flat();
  const texts = await Promise.all(paths.map(async (path) => (await download(client, path)).text()));
  return texts.flatMap((text) => text.replaceAll("\r\n ", "").split(/BEGIN:VEVENT|\}/));
}

/** Returns the first fact that reveals each secret, so that a failure shows where it was found. */
function evidenceOf(facts: readonly string[], secrets: Secrets): Record<string, string> {
  const pairs = Object.entries(secrets).map(([name, reveals]) => [name, facts.find(reveals)]);
  return Object.fromEntries(pairs.filter(([, fact]) => fact));
}

function allowedTo({ row, isOwner = false, isAdmitted = false }: Reader, isClosed: boolean): object {
  const page = readFileSync(new URL("../../docs/trust/visibility.md", import.meta.url), "utf8");
  const [columns, ...rows] = page.match(/(?<=^\| ).*(?= \|$)/gm)!.map((line) => line.split(" | "));
  const meanings = { yes: true, no: false, own: isOwner, "if admitted": isAdmitted, "after the close": isClosed };
  const cells = rows.find(([name]) => name === row)!.slice(1);
  expect(Object.keys(meanings)).toEqual(expect.arrayContaining(cells));
  const allowed = columns!.slice(1).filter((_, index) => meanings[cells[index]!]);
  return Object.fromEntries(allowed.map((name) => [name, expect.any(String)]));
}

/** A usual file has no secret, whoever has downloaded it. Only a file that outsiders cannot get has the private work. */
function expectFilesToSendOn(
  files: readonly [string, string[]][],
  ofOutsider: Map<string, string[]>,
  secrets: Secrets,
): void {
  const usual = files.filter(([path]) => !/^\/files\/(internal-|full-)/.test(path));
  expect(usual.length).toBeGreaterThan(0);
  for (const [path, lines] of usual) {
    const found = evidenceOf(lines, secrets);
    if (!ofOutsider.has(path)) delete found[PRIVATE_TABLE];
    expect([path, found]).toEqual([path, {}]);
  }
}
