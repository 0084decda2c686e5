import { randomInt } from "node:crypto";

export const JOINING_LIMITS = {
  /** Unknown codes from one address in a minute. Further short codes are then refused unseen. */
  guessesPerMinute: 100,
  /** New and changed requests from one address in a minute. */
  requestsPerMinute: 600,
  /** Of a conference: those that wait, and those whose admission can still be undone. */
  requests: 1_000,
  requestHours: 2,
  undoMinutes: 10,
} as const;

/** No vowels, so that no code is a word, and no letters that look like digits. */
const LETTERS = "BCDFGHJKLMNPQRTVWX";
const CODE_LENGTH = 6;
const KEY_LENGTH = 10;
const TYPED = new RegExp(`^([A-Z]{${CODE_LENGTH}})([A-Z]{${KEY_LENGTH}})?$`);

/** A code that people can type, and the key that its link adds. */
export interface JoiningCode {
  readonly code: string;
  readonly linkKey: string;
}

/**
 * The short code has 25 random bits, so an address may guess only so often. With its key it has 66 and needs no such limit:
 * somebody who guesses cannot keep the rest of the hall from scanning the QR code.
 */
export function newJoiningCode(): JoiningCode {
  const letters = (length: number): string => Array.from({ length }, () => LETTERS[randomInt(LETTERS.length)]).join("");
  return { code: letters(CODE_LENGTH), linkKey: letters(KEY_LENGTH) };
}

export const longCodeOf = ({ code, linkKey }: JoiningCode): string => `${code}-${linkKey}`;

/** Reads a short or long code, whatever its case, spaces and dashes. Returns null if it cannot be one. */
export function readJoiningCode(typed: string): { code: string; linkKey: string | null } | null {
  if (typed.length > 100) return null;
  const [, code, linkKey = null] =
    TYPED.exec(
      typed
        .normalize("NFKC")
        .replaceAll(/[\s\p{P}\p{Cf}]/gu, "")
        .toUpperCase(),
    ) ?? [];
  return code ? { code, linkKey } : null;
}

/** ISO 3166-1 leaves this code to its users. Released types demand a country of every request. */
export const NO_COUNTRY = "ZZ";

/** For whom somebody asks, or is admitted. */
export interface Represented {
  readonly countryCode: string;
  readonly organisation: string | null;
}

export const isTranslator = ({ countryCode, organisation }: Represented): boolean =>
  countryCode === NO_COUNTRY && organisation === null;

/** Returns four digits that are not taken. */
export function newNumber(taken: ReadonlySet<string>): string {
  for (;;) {
    const number = String(randomInt(1_000, 10_000));
    if (!taken.has(number)) return number;
  }
}
