import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { languageTag, type Translations } from "../../platform/graphql/locale.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Participation } from "../conference/participation.entity.js";
import { ErrorReason } from "../error-reason.enums.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput } from "../refusals.js";
import { requireVersion } from "../require-seen.js";
import { lockRow, requireChair, requireNotOver } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { requirePerson } from "../round-table/hall-screens/hall-screen.service.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { Presentation, PresentationSpeaker, Slides } from "./presentation.entity.js";
import { PresentationChangedEvent } from "./presentation.events.js";
import type { PresentationSpeakerInput, RemoveSlidesInput, SetPresentationInput } from "./presentation.inputs.js";
import { requireMayRun } from "./presentation.policy.js";

const MAX_SPEAKERS = 20;

/** A speaker as it is stored. */
type Speaker = Pick<PresentationSpeaker, "participationId" | "name" | "office">;

/** Makes agenda items presentations, and opens and closes their lists of questions. */
export class PresentationService {
  constructor(private readonly transactions: Transactions) {}

  /** Sets form, abstract and speakers. Creates the presentation if the agenda item is none yet. */
  async set(viewer: Viewer, input: SetPresentationInput): Promise<Presentation> {
    const agendaItemId = requireId(input.agendaItemId);
    const { expectedVersion } = input;
    if (input.abstract != null) requireAbstractText(input.abstract);
    const speakers = input.speakers && requireSpeakers(input.speakers);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId);
      requireChair(admission, "Setting a presentation");
      const current = await tx.findOneBy(Presentation, { agendaItemId });
      const id = current?.id ?? uuidv7();
      requireNotOver(roundTable);
      const version = current?.version ?? 0;
      requireVersion(expectedVersion, version, [{ id }]);
      if (speakers) await requireParticipants(tx, roundTable, id, speakers);
      const form =
        input.form ?? current?.form ?? refuseInput("VALUE_MISSING", "form", "A new presentation needs a form.");
      const content = { form, ...requireAbstract(input, current) };

      const row = { ...content, version: version + 1 };
      if (current) await tx.update(Presentation, { id }, row);
      else await tx.insert(Presentation, { ...row, id, agendaItemId, roundTableId: roundTable.id });
      if (speakers) await replaceSpeakers(tx, id, speakers);
      publishChange(tx, { id, roundTableId: roundTable.id });
      return tx.findOneByOrFail(Presentation, { id });
    });
  }

  /** Opens or closes the list of questions. Repeating it changes nothing. */
  async openQuestions(viewer: Viewer, presentationId: string, isTakingQuestions: boolean): Promise<Presentation> {
    const id = requireId(presentationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: presentation, admission, roundTable } = await lockRow(tx, viewer, Presentation, id);
      requireChair(admission, "Opening and closing the list of questions");
      if (presentation.isTakingQuestions === isTakingQuestions) return presentation;
      if (isTakingQuestions) requireNotOver(roundTable);
      await tx.update(Presentation, { id }, { isTakingQuestions });
      publishChange(tx, presentation);
      return { ...presentation, isTakingQuestions };
    });
  }

  async removeSlides(viewer: Viewer, input: RemoveSlidesInput): Promise<Presentation> {
    const presentationId = requireId(input.presentationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: presentation, admission } = await lockRow(tx, viewer, Presentation, presentationId);
      requireMayRun(admission, await tx.findBy(PresentationSpeaker, { presentationId }));
      const { affected } = await tx.delete(Slides, { presentationId, locale: input.locale });
      if (affected) publishChange(tx, presentation);
      return presentation;
    });
  }
}

export function publishChange(tx: Transaction, { id, roundTableId }: Pick<Presentation, "id" | "roundTableId">): void {
  tx.publish(PresentationChangedEvent, roundTableId, { presentationId: id });
}

const requireAbstractText = (abstract: string): string => requireText("abstract", abstract, 5_000);

function requireAbstract(
  input: SetPresentationInput,
  current: Presentation | null,
): Pick<Presentation, "abstract" | "abstractTranslations"> {
  const { abstract = current?.abstract, abstractTranslations } = input;
  if (abstract != null && abstractTranslations === undefined && current)
    return { abstract: requireAbstractText(abstract), abstractTranslations: current.abstractTranslations };
  const translations = abstractTranslations ?? [];
  const languages = translations.map(({ locale }) => locale);
  requireDistinct("abstractTranslations", languages, "Send at most one translation for each language.");
  if (abstract == null && translations.length > 0)
    refuseInput("VALUE_MISSING", "abstract", "Send the abstract together with translations.");
  const texts = translations.map(({ locale, text }) => [
    languageTag(locale),
    requireText("abstractTranslations", text, 5_000),
  ]);
  return {
    abstract: abstract == null ? null : requireAbstractText(abstract),
    abstractTranslations: Object.fromEntries(texts) as Translations,
  };
}

function requireSpeakers(speakers: readonly PresentationSpeakerInput[]): Speaker[] {
  const invalid = (reason: ErrorReason, message: string): never => refuseInput(reason, "speakers", message);
  if (speakers.length > MAX_SPEAKERS)
    invalid(ErrorReason.VALUE_OUT_OF_RANGE, `A presentation has at most ${MAX_SPEAKERS} speakers.`);
  const found = speakers.map(({ participationId, name, office }): Speaker => {
    if ((participationId == null) === (name == null))
      invalid(ErrorReason.VALUES_CONFLICT, "Each speaker needs either a participationId or a name.");
    return {
      participationId: participationId == null ? null : requireId(participationId),
      name: name == null ? null : requireText("speakers", name, 200),
      office: office == null ? null : requireText("speakers", office, 200),
    };
  });
  const people = found.flatMap(({ participationId }) => participationId ?? []);
  requireDistinct("speakers", people, "A person can be a speaker only once.");
  return found;
}

/** Throws `NotFound` if a speaker does not take part in the conference. */
async function requireParticipants(
  tx: Transaction,
  { conferenceId }: RoundTable,
  presentationId: string,
  speakers: readonly Speaker[],
): Promise<void> {
  for (const { participationId: id, office } of speakers) {
    if (id === null) continue;
    // An anonymised speaker can stay, without an office.
    if (office === null && (await tx.existsBy(PresentationSpeaker, { presentationId, participationId: id }))) continue;
    if (!(await tx.existsBy(Participation, { id, conferenceId }))) refuse(new NotFound());
    await requirePerson(tx, id);
  }
}

async function replaceSpeakers(tx: Transaction, presentationId: string, speakers: readonly Speaker[]): Promise<void> {
  await tx.delete(PresentationSpeaker, { presentationId });
  const rows = speakers.map((one, index) => ({ ...one, id: uuidv7(), presentationId, position: index + 1 }));
  if (rows.length > 0) await tx.insert(PresentationSpeaker, rows);
}
