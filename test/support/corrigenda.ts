import type { Client } from "./client.js";
import type { TestConference } from "./conference.js";
import type { OpenRoundTable } from "./open-round-table.js";
import { adopt, propose } from "./plenary.js";
import { expectSuccess } from "./presentation.js";
import { recommendationOf } from "./texts.js";

/** What a corrigendum changes. By default it adds a word to the last paragraph of the original. */
export interface Correction {
  readonly locale?: string;
  /** Words that are replaced in the first paragraph that has them. */
  readonly words?: readonly [before: string, after: string];
  readonly title?: string;
  readonly reason?: string;
}

/** Proposes and confirms a corrigendum. One person must be a chair of the round table, and the other of the secretariat. */
export async function issueCorrigendum(
  proposer: Client,
  confirmer: Client,
  recommendationId: string,
  correction: Correction = {},
): Promise<{ id: string; number: number; symbol: string }> {
  const corrigendumId = await proposeCorrigendum(proposer, recommendationId, correction);
  const result = confirmer.mutate("confirmCorrigendum", { corrigendumId }, "corrigendum { id number symbol }");
  return (await expectSuccess(result)).corrigendum;
}

/** Returns the id of the proposal. */
export async function proposeCorrigendum(
  proposer: Client,
  recommendationId: string,
  correction: Correction = {},
): Promise<string> {
  const input = await corrigendumInput(proposer, recommendationId, correction);
  return (await expectSuccess(proposer.mutate("proposeCorrigendum", input, "corrigendum { id }"))).corrigendum.id;
}

export async function corrigendumInput(
  reader: Client,
  recommendationId: string,
  { locale, words, title, reason = "A slip." }: Correction = {},
): Promise<{ recommendationId: string; locale: string; reason: string; changes: any[] }> {
  const fields = `currentVersion { originalLocale correctedParagraphs(locale: ${locale ?? null}) { paragraphId text } }`;
  const { originalLocale, correctedParagraphs } = (await recommendationOf(reader, recommendationId, fields))
    .currentVersion;
  const changes: object[] = title ? [{ text: title }] : [];
  if (words || !title) {
    const { paragraphId, text } = correctedParagraphs.find((one: any, index: number) =>
      words ? one.text.includes(words[0]) : index === correctedParagraphs.length - 1,
    );
    changes.push({ paragraphId, text: words ? text.replace(...words) : `${text} Corrected.`, expectedText: text });
  }
  return { recommendationId, locale: locale ?? originalLocale, reason, changes };
}

export const ENGLISH = ["Asks for a reply within three months;", "Decides to meet every year."];
/** It has a slip. */
export const FRENCH = ["Demande une réponse dans les six mois ;", "Décide de se réunir chaque année."];
export const MONTHS = { locale: "FR", words: ["six mois", "trois mois"] } as const;

/** Proposes `ENGLISH`, and files `FRENCH` and the other languages as checked. Returns the id of the text. */
export async function proposeWithSlip(conference: TestConference, roundTable: OpenRoundTable): Promise<string> {
  const paragraphs = ENGLISH.map((text) => ({ kind: "OPERATIVE", text }));
  const recommendationId = await propose(roundTable, "head-zm", { title: "Replies", paragraphs });
  const secretariat = await conference.as("secretariat");
  for (const [locale, title, texts] of [
    ["FR", "Réponses", FRENCH],
    ["ES", "Respuestas", ["Pide tres meses;", "Decide reunirse."]],
    ["AR", "الردود", ["يطلب ثلاثة أشهر؛", "يقرر الاجتماع."]],
  ] as const) {
    const input = { recommendationId, expectedVersion: 1, locale, title, text: texts.join("\n\n"), isConformed: true };
    await expectSuccess(secretariat.mutate("fileTranslation", input));
  }
  return recommendationId;
}

export async function adoptWithSlip(conference: TestConference, roundTable: OpenRoundTable): Promise<string> {
  const id = await proposeWithSlip(conference, roundTable);
  await adopt(roundTable, id);
  return id;
}

/** Returns the paragraphs of a text in a language, with the corrigenda or as they are stored. */
export async function wordsOf(client: Client, id: string, locale: string, field = "correctedParagraphs") {
  const { currentVersion } = await recommendationOf(
    client,
    id,
    `currentVersion { all: ${field}(locale: ${locale}) { text } }`,
  );
  return currentVersion.all.map(({ text }: any) => text) as string[];
}

export async function publishConclusions(conference: TestConference, recommendationIds: readonly string[]) {
  const [secretariat, conferenceId] = [await conference.as("secretariat"), conference.id];
  const draft = { conferenceId, expectedVersion: 0, recommendationIds, preamble: [] };
  await expectSuccess(secretariat.mutate("arrangeConclusions", draft));
  await expectSuccess(secretariat.mutate("publishConclusions", { conferenceId }));
}
