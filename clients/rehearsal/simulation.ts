import type { Api } from "./api.js";
import type { Statistics } from "./statistics.js";
import { type Pace, Stopped } from "./pace.js";
import type { Person } from "./person.js";
import type { Translations } from "./regions.js";

/** Domain errors that only a defect of the simulation can cause. A real client would not get them. */
const MISTAKES = new Set(["INVALID_INPUT", "IDEMPOTENCY_CONFLICT", "NOT_FOUND"]);

/** Two delegations may propose the same amendment. The second one then gets INVALID_INPUT, because the text already contains it. */
const isMistake = (name: string, code: string): boolean =>
  MISTAKES.has(code) && !(name === "ProposeAmendment" && code === "INVALID_INPUT");

/** The participants, the pace and the statistics of a simulated conference. */
export class Simulation {
  /** The translations of each paragraph, by its text in any language. The secretariat uses them to file translations. */
  readonly translations = new Map<string, Translations>();
  /** The ballots that the simulated chairs have opened. */
  readonly ownBallotIds = new Set<string>();

  constructor(
    readonly api: Api,
    readonly pace: Pace,
    readonly statistics: Statistics,
    private readonly people: ReadonlyMap<string, Person>,
    /** Reports what has happened at a round table, or an empty code for the whole conference. */
    readonly report: (roundTableCode: string, message: string) => void,
    private readonly onMutation: () => void,
  ) {}

  person(ref: string): Person {
    const found = this.people.get(ref);
    if (!found) throw new Error(`The conference file has no person ${ref}.`);
    return found;
  }

  head(delegation: string): Person {
    return this.person(`head-${delegation}`);
  }

  rememberTranslations(words: Translations): void {
    for (const text of Object.values(words) as string[]) this.translations.set(text, words);
  }

  /** Sends a mutation and counts it. Returns null if it failed or returned a domain error: the conference continues. */
  async mutate<T = object>(person: Person, name: string, input: object): Promise<T | null> {
    const result = await this.attempt(name, () => person.mutate<T>(name, input));
    this.onMutation();
    if (result === null) return null;
    if (!("code" in result)) {
      this.statistics.mutations += 1;
      return result;
    }
    this.statistics.addRefusal(result.code);
    if (isMistake(name, result.code)) this.statistics.addError(`${name}: ${result.code}: ${result.message}`);
    return null;
  }

  /** Sends a query. Returns null if it failed. */
  async query<T>(person: Person, name: string, variables: object = {}): Promise<T | null> {
    return this.attempt(name, () => person.query<T>(name, variables));
  }

  private async attempt<T>(name: string, work: () => Promise<T>): Promise<T | null> {
    this.pace.check();
    try {
      return await work();
    } catch (error) {
      if (error instanceof Stopped) throw error;
      this.statistics.addError(error instanceof Error ? error.message : `${name}: ${String(error)}`);
      return null;
    }
  }
}
