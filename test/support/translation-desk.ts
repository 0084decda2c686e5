import type { Client } from "./client.js";
import { buildConference, type ConferenceOptions, type TestConference } from "./conference.js";
import { type OpenRoundTable, openRoundTable } from "./open-round-table.js";
import { expectSuccess } from "./presentation.js";
import type { TestServer } from "./server.js";

const TASK = `kind subjectId part locale original originalLocale wordingHash text machineText state urgency requestCount
  earlierText pieces { op text } missedPieces { op text } isBlocked takenBy delegation { country { code } } symbol paragraphNumber itemPosition`;

/** The open African round table of a new conference, with one translator. */
export interface DeskRoundTable extends OpenRoundTable {
  readonly conference: TestConference;
  readonly secretariat: Client;
  readonly translator: Client;
  readonly translatorId: string;
  readonly zambia: Client;
  readonly kenya: Client;
}

export async function openDesk(server: TestServer, options: ConferenceOptions = {}): Promise<DeskRoundTable> {
  const conference = await buildConference(server, { africanDelegations: 3, ...options });
  const roundTable = await openRoundTable(conference);
  const secretariat = await conference.as("secretariat");
  const { id: translatorId, client: translator } = await addTranslator(
    server,
    secretariat,
    conference.id,
    roundTable.id,
    "Camille",
  );
  const [zambia, kenya] = [roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
  return { ...roundTable, conference, secretariat, translator, translatorId, zambia, kenya };
}

export async function addTranslator(
  server: Pick<TestServer, "signIn">,
  secretariat: Client,
  conferenceId: string,
  roundTableId: string,
  name: string,
): Promise<{ id: string; accessCode: string; client: Client }> {
  const input = { conferenceId, name, translatedRoundTableIds: [roundTableId] };
  const { id } = (await expectSuccess(secretariat.mutate("addStaff", input, "participation { id }"))).participation;
  const [{ accessCode }] = (
    await secretariat.mutate("issueAccessCodes", { participationIds: [id] }, "codes { accessCode }")
  ).codes;
  return { id, accessCode, client: await server.signIn(accessCode) };
}

/** Returns the queue of a round table in one language; null if the client may not read it. */
export async function tasksOf(
  client: Client,
  roundTableId: string,
  locale: string | null = "FR",
  filter = "OPEN",
): Promise<any[]> {
  const { data, errors } = await client.send(
    `query($roundTableId: ID!, $locale: [Locale!], $filter: TranslationTaskFilter!) {
      translationDesk(roundTableId: $roundTableId) { tasks(locales: $locale, filter: $filter, limit: 100) { ${TASK} } } }`,
    { roundTableId, locale, filter },
  );
  if (errors) throw new Error(JSON.stringify(errors));
  return data.translationDesk?.tasks ?? null;
}

/** Returns the open task with these words. */
export async function taskFor(client: Client, roundTableId: string, original: string, locale = "FR"): Promise<any> {
  return (await tasksOf(client, roundTableId, locale)).find((task) => task.original === original);
}

export function saveTask(
  client: Client,
  { subjectId, part, locale, wordingHash }: any,
  text: string,
  more = {},
): Promise<any> {
  return client.mutateAsRead(
    "saveTranslation",
    { subjectId, part, locale, wordingHash, text, ...more },
    "text isDraft",
  );
}

/** Translates the open task with these words. */
export async function translateAt(
  { id, translator }: Pick<DeskRoundTable, "id" | "translator">,
  original: string,
  text: string,
  locale = "FR",
): Promise<void> {
  const task = await taskFor(translator, id, original, locale);
  if (!task) throw new Error(`No task into ${locale} has the words "${original}".`);
  await expectSuccess(saveTask(translator, task, text));
}

/** Returns the translations under an agenda item or a text, each as its words with marks: "~" if outdated, "*" if by machine. */
export async function listedTranslations(
  client: Client,
  id: string,
  parentId: string,
  locale: string | null = "FR",
): Promise<string[]> {
  const { data, errors } = await client.send(
    `query($id: ID!, $parentId: ID!, $locale: Locale) { roundTable(id: $id) {
      translations(parentId: $parentId, locale: $locale, first: 100) { nodes { kind text isOutdated isByMachine } } } }`,
    { id, parentId, locale },
  );
  if (errors) throw new Error(JSON.stringify(errors));
  const written = data.roundTable.translations.nodes.filter(({ kind }: any) => kind !== "AGENDA_ITEM");
  return written.map((one: any) => `${one.isOutdated ? "~" : ""}${one.isByMachine ? "*" : ""}${one.text}`);
}

export async function translationToken(
  server: TestServer,
  { secretariat, conference }: DeskRoundTable,
  scopes = ["TRANSLATIONS"],
): Promise<Client> {
  const input = { conferenceId: conference.id, name: "Engine", scopes };
  return server.client((await expectSuccess(secretariat.mutate("createApiToken", input, "token"))).token);
}
