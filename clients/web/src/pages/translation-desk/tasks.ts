import type { LiveTranslationDeskSubscription, TranslationTaskFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";

export type Desk = LiveTranslationDeskSubscription["liveTranslationDesk"];
export type Task = TranslationTaskFieldsFragment;

/** The `limit` of the subscription. A task that is missing in a list this long may only have moved down. */
export const LISTED_TASKS = 60;

export const keyOf = ({ subjectId, part, locale }: Task): string => `${subjectId} ${part} ${locale}`;

export const draftOf = (task: Task): string => `translation ${keyOf(task)}`;

export function findTask({ open, done }: Desk, task: Task): Task | undefined {
  return [...open, ...done].find((one) => keyOf(one) === keyOf(task));
}

/**
 * Returns the open tasks for which nobody waits. The server counts only delegations as readers, so a language in which
 * somebody else writes, such as the chair, is taken as read too.
 */
export function unreadTasks({ languages, open, done }: Desk): Task[] {
  const read = new Set(languages.flatMap(({ locale, readerCount }) => (readerCount > 0 ? locale : [])));
  // Before the room has arrived, any language may be needed.
  if (read.size === 0) return [];
  for (const { delegation, originalLocale } of [...open, ...done])
    if (!delegation || delegation.isChair) read.add(originalLocale);
  const unread = open.filter(
    ({ locale, kind, requestCount }) => !read.has(locale) && kind !== "PROPOSAL" && requestCount === 0,
  );
  // If they fill the list, tasks with readers may stand behind them.
  return unread.length < LISTED_TASKS ? unread : [];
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
