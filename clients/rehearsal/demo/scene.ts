import type { Person } from "../person.js";
import { type Locale, LOCALES, textIn } from "../phrases.js";
import { SeededRandom } from "../random.js";
import type { Translations } from "../regions.js";
import type { Simulation } from "../simulation.js";
import type { Part } from "./script.js";
import type { State } from "./state.js";

/** What the simulated people know when they decide what to do next at a round table. */
export interface Scene extends State {
  readonly simulation: Simulation;
  readonly roundTableId: string;
  readonly chair: Person;
  /** The language of the visitor. Texts are drafted in it, so that the visitor can amend them without a translator. */
  readonly locale: Locale;
  /** What all regions say, and what is said here. */
  readonly parts: readonly Part[];
  readonly part: Part;
  /** The simulated delegations that are present, in another order for each item. Their place gives them their part. */
  readonly cast: readonly Member[];
  /** The delegation of a visitor who follows this round table now. */
  readonly visitorId: string | null;
  /** Whether a visitor chairs it. The simulated chair then does nothing. */
  readonly isChairedByVisitor: boolean;
}

export interface Member {
  readonly delegationId: string;
  readonly head: Person;
  /** The language in which it reads, and writes ideas and comments. */
  readonly locale: Locale;
}

/** Something that a simulated person does once. */
export interface Action {
  /** Identifies it among everything that happens at the round table. */
  readonly key: string;
  /** Resolves to null if the server has refused it. */
  readonly run: () => Promise<unknown>;
}

/** The actions of one kind that are due, such as the votes of a ballot. */
export interface Activity {
  readonly name: string;
  /** The time between two of them. */
  readonly seconds: number;
  /** The time before the first. */
  readonly after?: number;
  readonly actions: readonly Action[];
}

/** Returns an action that sends one mutation. */
export function action({ simulation }: Scene, person: Person, name: string, input: object): Action {
  return { key: `${name} ${person.ref} ${JSON.stringify(input)}`, run: () => simulation.mutate(person, name, input) };
}

/** Returns the delegations in an order that depends only on the subject. */
export function inTurn({ cast }: Scene, subjectId: string): Member[] {
  return SeededRandom.forPart(1, subjectId).shuffled(cast);
}

/** Returns the wordings in all languages but one. */
export function otherLanguages(words: Translations, locale: Locale): [Locale, string][] {
  return LOCALES.filter((other) => other !== locale).map((other) => [other, textIn(words, other)]);
}

/** Returns the delegations so that their languages take turns. Otherwise the few who write would seldom use a rare one. */
export function mixLanguages(members: readonly Member[]): Member[] {
  const turnOf = (member: Member): number => members.filter(({ locale }) => locale === member.locale).indexOf(member);
  return members
    .map((member) => ({ member, turn: turnOf(member) }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ member }) => member);
}
