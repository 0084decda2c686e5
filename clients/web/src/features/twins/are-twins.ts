import { similarPairs, wordsOf } from "./similarity.js";

/**
 * Whether two texts are twins: an operative paragraph of one is similar to one of the other, and neither is a stock phrase.
 * Give it the operative paragraphs of both in the same language.
 */
export const areTwins = (one: readonly string[], other: readonly string[]): boolean =>
  similarPairs(one.filter(hasSubstance), other.filter(hasSubstance)).length > 0;

/** Fewer words are a heading, or the end of a sentence such as "(a) every year;". */
const MIN_WORDS = 4;

// These match what `wordsOf()` leaves, which has no accents and no hamza.
const REPORT = /\b(reports?|rapports?|rendre compte|inform(e|es|ar|en))\b|تقرير|تقارير/;
const NOTING =
  /^(\S+ )?(takes note|notes|welcomes|endorses|prend (acte|note)|accueille|fait sien|toma nota|acoge|hace suy|[تي](حيط|رحب|ويد))/;
const AGENDA = /\bagenda\b|ordre du jour|\bprograma\b|جدول (ال)?اعمال/;
const MEETING =
  /\bsession\b|\bsesiones\b|دور[ةت]|\b(next|prochaine|proxima) (conferenc|meeting|reunion)|(موتمر|اجتماع)\S* (المقبل|القادم)/;
const SEIZED = /remain (\S+ )?seized|(rester|demeurer) (\S+ )?saisi|seguir ocupandose|قيد نظر/;

/** What texts on any subject say: they note or endorse a report, ask for one at a later meeting, or keep the matter on the agenda. */
const STOCK_PHRASES = [[NOTING, REPORT], [REPORT, MEETING], [AGENDA, MEETING], [SEIZED]];

function hasSubstance(paragraph: string): boolean {
  const words = wordsOf(paragraph);
  const plain = words.join(" ");
  return words.length >= MIN_WORDS && !STOCK_PHRASES.some((parts) => parts.every((part) => part.test(plain)));
}
