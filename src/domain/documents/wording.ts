import { languageTag, type Locale } from "../../platform/graphql/locale.js";
import { BallotMode, Outcome } from "../ballot/ballot.enums.js";
import { isolate } from "./text-direction.rules.js";
import { ar } from "./wording.ar.js";
import { en } from "./wording.en.js";
import { es } from "./wording.es.js";
import { fr } from "./wording.fr.js";
import type { MotionResult } from "../ballot/motions/motion.enums.js";

export type MessageKey = keyof typeof en;

export interface Result {
  readonly outcome: Outcome;
  /** Null if the counts of a secret ballot are withheld. */
  readonly tally: { readonly for: number; readonly against: number; readonly abstain: number } | null;
  readonly objectionCount: number;
}

/** Writes sentences in one language, and times as the clocks of a conference show them. */
export class Wording {
  readonly language: keyof typeof MESSAGES;

  constructor(
    readonly locale: Locale,
    private readonly timeZone: string,
  ) {
    this.language = languageTag(locale);
  }

  text(key: MessageKey, values: Readonly<Record<string, string | number>> = {}): string {
    return MESSAGES[this.language][key].replace(/\{(\w+)\}/g, (_, name: string) =>
      isolate(String(values[name]), this.language),
    );
  }

  /** The result of a motion replaces the outcome of its ballot, which would read as a decision on the text. */
  result(
    mode: BallotMode,
    { outcome: code, tally, objectionCount: objections }: Result,
    ofMotion?: MotionResult | null,
  ): string {
    const isConsensus = mode === BallotMode.CONSENSUS;
    // An objection rejects nothing: a vote can follow.
    const own = isConsensus && code === Outcome.NOT_ADOPTED ? "NO_CONSENSUS" : code;
    const outcome = this.text(ofMotion ? `motion.${ofMotion}` : `outcome.${own}`);
    if (isConsensus) return this.text("decision.consensus", { outcome, objections });
    return this.text(tally ? "decision.counted" : "decision.withheld", { outcome, ...tally });
  }

  time(at: Date | string): string {
    const options = { dateStyle: "long", timeStyle: "short", hourCycle: "h23", timeZone: this.timeZone } as const;
    return dateFormat(TAGS[this.language], options).format(new Date(at));
  }

  day(at: Date | string): string {
    return dateFormat(TAGS[this.language], { dateStyle: "long", timeZone: this.timeZone }).format(new Date(at));
  }

  weekday(at: string): string {
    return dateFormat(TAGS[this.language], { dateStyle: "full", timeZone: this.timeZone }).format(new Date(at));
  }

  timeOfDay(at: Date | string): string {
    const options = { hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZone: this.timeZone } as const;
    return dateFormat(TAGS[this.language], options).format(new Date(at));
  }

  /** Returns "on … at …", or only "at …" on the day of a time that the sentence has named `before`. */
  when(at: Date, before?: Date): string {
    const [day, time] = [this.day(at), this.timeOfDay(at)];
    return this.text(before && this.day(before) === day ? "meeting.atTime" : "meeting.onDay", { day, time });
  }

  /** Days have the form 2019-04-09. */
  days(first: string, last: string): string {
    const format = dateFormat(TAGS[this.language], { dateStyle: "long", timeZone: "UTC" });
    return format.formatRange(new Date(first), new Date(last));
  }

  languageName(locale: Locale): string {
    return new Intl.DisplayNames(this.language, { type: "language" }).of(languageTag(locale))!;
  }

  list(names: readonly string[]): string {
    return names.map((name) => isolate(name, this.language)).join(this.language === "ar" ? "، " : ", ");
  }

  /** Joins phrases in the language of the file with "and". */
  conjunction(phrases: readonly string[]): string {
    return CONJUNCTIONS[this.language].format(phrases);
  }
}

export const isMessageKey = (key: string): key is MessageKey => key in en;

export const inAllLanguages = (key: MessageKey): string[] => Object.values(MESSAGES).map((messages) => messages[key]);

const MESSAGES = { ar, en, es, fr };
/** Digits are 0-9 also in Arabic, as in the web app. */
const TAGS = { ar: "ar-u-nu-latn", en: "en-GB", es: "es", fr: "fr" };

const CONJUNCTIONS = {
  ar: new Intl.ListFormat(TAGS.ar),
  en: new Intl.ListFormat(TAGS.en),
  es: new Intl.ListFormat(TAGS.es),
  fr: new Intl.ListFormat(TAGS.fr),
};

/** Creating a format takes much longer than using it. */
const formats = new Map<string, Intl.DateTimeFormat>();

function dateFormat(tag: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = JSON.stringify([tag, options]);
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(tag, options));
  return formats.get(key)!;
}
