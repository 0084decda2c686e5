import type { Locale, Paragraph } from "./phrases.js";
import type { Translations } from "./regions.js";

/**
 * Everything that happens in a simulated conference. It depends only on the options and the seed; only the exact times are missing.
 * Do not rename properties of these types: their names are part of the script's fingerprint.
 */
export interface Script {
  readonly seed: number;
  readonly delegations: readonly Delegation[];
  /** Refs of delegations whose credentials are accepted only after the conference is open. */
  readonly pending: readonly string[];
  readonly tables: readonly RoundTableScript[];
  readonly plenary: RoundTableScript;
  /** What happens during the presentation with which the plenary begins. */
  readonly presentation: PresentationScript;
  /** The breakout on the first agenda item of each regional round table, in the order of `tables`. */
  readonly breakouts: readonly BreakoutScript[];
  /** What delegations do before and after the sittings. */
  readonly year: YearScript;
}

export interface YearScript {
  readonly answers: readonly AnswerScript[];
  readonly meetings: readonly MeetingScript[];
  readonly actions: readonly ActionScript[];
}

/** The answer of a delegation to the consultation. `after` is in seconds. */
export interface AnswerScript {
  readonly who: string;
  readonly after: number;
  /** The number of the subject that it chooses. */
  readonly choice: number;
  readonly words: string | null;
}

/** A request for a bilateral meeting, and what the other delegation does. `after` is in seconds. */
export interface MeetingScript {
  readonly who: string;
  readonly other: string;
  readonly after: number;
  readonly isMust: boolean;
  readonly response: "ACCEPTS" | "DECLINES" | "IS_SILENT";
}

/** An action of a country after the conference, with its progress reports. */
export interface ActionScript {
  readonly who: string;
  /** The index of the conclusion, modulo their number. */
  readonly place: number;
  readonly words: string;
  readonly reports: readonly ("IN_PROGRESS" | "DONE" | "DROPPED")[];
}

export interface BreakoutScript {
  readonly hidesNames: boolean;
  readonly ideas: readonly IdeaScript[];
  /** What each delegation names. The numbers are indexes of `TOPICS`. */
  readonly priorities: readonly { readonly who: string; readonly topics: readonly number[]; readonly after: number }[];
  /** The number of the option that each delegation chooses in the straw poll on the text. */
  readonly answers: readonly { readonly who: string; readonly option: number; readonly after: number }[];
}

/** `after` is in seconds. */
export interface IdeaScript {
  readonly who: string;
  readonly after: number;
  readonly kind: "CHALLENGE" | "GOOD_PRACTICE" | "REQUEST";
  readonly locale: Locale;
  readonly words: string;
  readonly topic: number;
  readonly supporters: readonly string[];
}

export interface PresentationScript {
  readonly questions: readonly {
    readonly who: string;
    readonly words: string;
    readonly isNamed: boolean;
    readonly supporters: readonly string[];
  }[];
  /** The number of the option that each delegation chooses in the poll. */
  readonly answers: readonly { readonly who: string; readonly choice: number }[];
}

export interface Delegation {
  /** The country code in lower case. The head of delegation has the ref `head-` plus this code. */
  readonly ref: string;
  readonly country: string;
  readonly region: string;
  readonly table: string;
  /** The simulation does not use this delegation, so that a person can try it out. */
  readonly isFree: boolean;
}

/** What happens at one round table. All delegations are given by ref. */
export interface RoundTableScript {
  readonly ref: string;
  readonly code: string;
  /** Who checks in at the beginning, and after how many seconds. */
  readonly arrivals: readonly { readonly who: string; readonly after: number }[];
  readonly items: readonly AgendaItemScript[];
}

export interface AgendaItemScript {
  readonly subject: Translations;
  /** Who checks in at the beginning of this item, and who leaves at its end. */
  readonly late: readonly string[];
  readonly leaving: readonly string[];
  readonly speakers: readonly SpeechScript[];
  /** The text that is proposed. In the plenary it is used only if no region has forwarded a text on the subject. */
  readonly text: RecommendationScript;
  /** Plenary only: whether forwarded texts are merged. */
  readonly isMerged: boolean;
  /** Plenary only: the ballots on each forwarded text. */
  readonly decisions: readonly (readonly BallotScript[])[];
}

export interface SpeechScript {
  readonly who: string;
  readonly seconds: number;
  /** The delegation that interrupts with a point of order, if any. */
  readonly interruptedBy: string | null;
  readonly isUpheld: boolean;
  /** The delegation leaves after its request, so it is passed over. It returns when the others have spoken. */
  readonly isAway: boolean;
}

export interface RecommendationScript {
  readonly proposer: string;
  readonly isDraft: boolean;
  readonly locale: Locale;
  readonly title: Translations;
  readonly paragraphs: readonly Paragraph[];
  readonly sponsors: readonly string[];
  readonly comments: readonly { readonly who: string; readonly words: string; readonly after: number }[];
  readonly amendments: readonly AmendmentScript[];
  /** The ballots on the text, in order, until it is adopted. */
  readonly votes: readonly BallotScript[];
}

export interface AmendmentScript {
  readonly who: string;
  readonly kind: "REPLACE" | "ADD" | "DELETE";
  /** The index of the operative paragraph, modulo their number. */
  readonly place: number;
  readonly words: Translations | null;
  readonly isInOrder: boolean;
  /** The sponsors accept it, so there is no vote. */
  readonly isFriendly: boolean;
  readonly vote: BallotScript;
}

/** A ballot and all its votes. */
export interface BallotScript {
  readonly mode: "RECORDED" | "CONSENSUS" | "ROLL_CALL" | "SECRET";
  readonly tallyVisibility: "LIVE" | "TURNOUT" | "HIDDEN";
  /** The chair starts a countdown (LOCK) or closes at once (CLOSE). */
  readonly end: "LOCK" | "CLOSE";
  readonly ballots: readonly VoteScript[];
  /** The objection to a consensus, if there is one. */
  readonly objection: { readonly who: string; readonly reason: string } | null;
}

export type Choice = "FOR" | "AGAINST" | "ABSTAIN";

export interface VoteScript {
  readonly who: string;
  readonly choice: Choice;
  /** Seconds after the opening; null: after the close, which is too late. */
  readonly after: number | null;
  /** What the delegation does next: votes a second time, which is rejected, or changes its vote. */
  readonly then: { readonly deed: "REPEAT" | "CHANGE"; readonly choice: Choice } | null;
}
