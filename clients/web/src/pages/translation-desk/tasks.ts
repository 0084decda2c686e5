import type { LiveTranslationDeskSubscription, TranslationTaskFieldsFragment } from "../../api/generated/types.js";
import { type DifferingFigures, differingFigures } from "../../features/translation/figures.js";
import { t } from "../../messages/messages.js";

export type Desk = LiveTranslationDeskSubscription["liveTranslationDesk"];
export type Task = TranslationTaskFieldsFragment;

/** The `limit` of the subscription. A task that is missing in a list this long may only have moved down. */
export const LISTED_TASKS = 60;

export const keyOf = ({ subjectId, part, locale }: Task): string => `${subjectId} ${part} ${locale}`;

export function findTask({ open, done }: Desk, task: Task): Task | undefined {
  return [...open, ...done].find((one) => keyOf(one) === keyOf(task));
}

/** Returns the most urgent task that nobody else works on. What the user has skipped comes again when nothing else is left. */
export function nextTask({ open }: Desk, skipped: readonly string[]): Task | undefined {
  const free = open.filter(({ takenBy, isBlocked }) => takenBy === null && !isBlocked);
  const byKey = new Map(free.map((task) => [keyOf(task), task]));
  return free.find((task) => !skipped.includes(keyOf(task))) ?? skipped.map((key) => byKey.get(key)).find(Boolean);
}

/** Returns for example "Paragraph 10", "Amendment, paragraph 2" or "Straw poll, option 2". */
export function nameOfTask({ kind, part, paragraphKind, paragraphNumber: number }: Task): string {
  const name = t(`queue.kind.${kind}`);
  if (kind === "POLL" || kind === "STRAW_POLL") return part ? t("queue.option", { name, number: part }) : name;
  if (number === null) return name;
  const place = paragraphKind === "PREAMBULAR" ? t("queue.ofPreamble", { number }) : number;
  return kind === "PARAGRAPH" ? t("queue.paragraph", { place }) : t("queue.onParagraph", { name, place });
}

/** The original of a proposal lacks what was agreed since its author began. That counts as a part of it. */
export function figuresToCheck(
  { original, originalLocale, locale, missedPieces }: Task,
  text: string,
): DifferingFigures {
  const source = { text: original, locale: originalLocale };
  const [removed, added] = ["DELETE", "INSERT"].map((op) => ({
    text: missedPieces.map((one) => (one.op === op ? ` ; ${one.text}` : "")).join(""),
    locale,
  }));
  const agreed = differingFigures(added!, { text: "", locale }).onlyInOriginal;
  return {
    onlyInOriginal: [
      ...differingFigures(source, { text: text + removed!.text, locale }).onlyInOriginal,
      ...differingFigures(added!, { text, locale }).onlyInOriginal,
    ],
    onlyInTranslation: differingFigures(source, { text, locale }).onlyInTranslation.filter(
      (one) => !agreed.includes(one),
    ),
  };
}
