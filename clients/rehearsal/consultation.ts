import { agendaTitle, LOCALES, textIn } from "./phrases.js";
import type { Translations } from "./regions.js";
import type { AnswerScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";
import type { Simulation } from "./simulation.js";

/** The closing time. The secretariat closes the consultation earlier. */
const OPEN_FOR_MS = 86_400_000;

interface ChangedConsultation {
  readonly consultation: { readonly id: string; readonly version: number };
}

interface SavedAnswer {
  readonly consultation: { readonly myAnswer: { readonly version: number } };
}

interface PublishedThemes {
  readonly conference: {
    readonly consultations: readonly { readonly themes: readonly { id: string; title: string }[] }[];
  } | null;
}

/** What the steps of a consultation need. */
export interface ConsultationPlan {
  readonly conferenceId: string;
  /** The subjects of the conference. Each delegation chooses one of them. */
  readonly subjects: readonly Translations[];
  readonly answers: readonly AnswerScript[];
  /** Ids of delegations by ref. */
  readonly delegationIds: ReadonlyMap<string, string>;
}

/** All delegations answer what the conference should discuss. The answers become themes, and the agenda items name them. */
export async function playConsultation(
  simulation: Simulation,
  plan: ConsultationPlan,
  roundTables: readonly RoundTable[],
): Promise<void> {
  const secretariat = simulation.person("secretariat");
  const consultationId = await openConsultation(simulation, plan);
  if (!consultationId) return;
  const answered = await Promise.all(
    plan.answers.map(async (answer) => ((await submitAnswer(simulation, consultationId, answer)) ? [answer] : [])),
  );
  if (!(await simulation.mutate(secretariat, "CloseConsultation", { consultationId }))) return;
  const themes = plan.subjects.map((subject, index) => ({
    title: agendaTitle(subject),
    titleTranslations: translationsOf(subject),
    delegationIds: answered
      .flat()
      .flatMap(({ who, choice }) => (choice === index + 1 ? [plan.delegationIds.get(who)!] : [])),
  }));
  // Nobody else changes the consultation, and only filing themes increases its version.
  const filed = await simulation.mutate<ChangedConsultation>(secretariat, "FileThemes", {
    consultationId,
    expectedVersion: 1,
    themes,
  });
  if (!filed) return;
  const { version: expectedVersion } = filed.consultation;
  const publication = { consultationId, expectedVersion, figures: "REGIONS" };
  if (!(await simulation.mutate(secretariat, "PublishThemes", publication))) return;
  await Promise.all(roundTables.map((roundTable) => nameSources(roundTable, plan.conferenceId)));
  simulation.report("", `${answered.flat().length} delegations have answered the consultation`);
}

/** Returns the id of the consultation; null if it could not be opened. */
async function openConsultation(
  simulation: Simulation,
  { conferenceId, subjects }: ConsultationPlan,
): Promise<string | null> {
  const secretariat = simulation.person("secretariat");
  const options = subjects.map((subject) => ({ text: agendaTitle(subject), translations: translationsOf(subject) }));
  const prepared = await simulation.mutate<ChangedConsultation>(secretariat, "PrepareConsultation", {
    conferenceId,
    expectedVersion: 0,
    title: "Rehearsal: what should this conference discuss?",
    closesAt: new Date(Date.now() + OPEN_FOR_MS).toISOString(),
    questions: [
      { kind: "CHOICE", text: "Which subject is the most important one for your bureau?", options },
      { kind: "TEXT", text: "What do you expect from the secretariat?" },
    ],
    idempotencyKey: secretariat.idempotencyKey(),
  });
  if (!prepared) return null;
  const { id: consultationId, version: expectedVersion } = prepared.consultation;
  const isOpen = await simulation.mutate(secretariat, "OpenConsultation", { consultationId, expectedVersion });
  return isOpen && consultationId;
}

/** Returns whether the answer was submitted. */
async function submitAnswer(
  simulation: Simulation,
  consultationId: string,
  { who, after, choice, words }: AnswerScript,
): Promise<boolean> {
  await simulation.pace.pause(after);
  const head = simulation.head(who);
  const save = (questionNumber: number, value: object): Promise<SavedAnswer | null> =>
    simulation.mutate<SavedAnswer>(head, "SaveAnswerPart", {
      consultationId,
      questionNumber,
      expectedVersion: 0,
      ...value,
    });
  const saved = [await save(1, { choices: [choice] }), words ? await save(2, { text: words }) : null];
  const expectedVersion = saved.findLast((one) => one !== null)?.consultation.myAnswer.version;
  if (expectedVersion === undefined) return false;
  return (await simulation.mutate(head, "SubmitAnswer", { consultationId, expectedVersion })) !== null;
}

/** The chair names the theme from which each agenda item originates. Nobody sees themes that few bureaus mentioned. */
async function nameSources(
  { simulation, chair, items, agendaVersion }: RoundTable,
  conferenceId: string,
): Promise<void> {
  const result = await simulation.query<PublishedThemes>(chair, "Consultations", { conferenceId });
  const themes = result?.conference?.consultations.flatMap((consultation) => consultation.themes) ?? [];
  let expectedVersion = agendaVersion;
  for (const [title, agendaItemId] of items) {
    const themeId = themes.find((theme) => theme.title === title)?.id;
    const input = { agendaItemId, expectedVersion, themeIds: [themeId] };
    if (themeId && (await simulation.mutate(chair, "SetAgendaItemSources", input))) expectedVersion += 1;
  }
}

const translationsOf = (words: Translations): { locale: string; text: string }[] =>
  LOCALES.filter((locale) => locale !== "EN").map((locale) => ({ locale, text: textIn(words, locale) }));
