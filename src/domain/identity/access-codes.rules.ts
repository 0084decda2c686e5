import { randomBytes, randomInt } from "node:crypto";

/** No two of these characters look alike on a badge. */
const ALPHABET = "0123456789ACEFHJKMNPRTVWXY";
/** Small letters that no code contains, and the character for which people take them. */
const LOOK_ALIKES = new Map(
  Object.entries({ o: "0", d: "0", q: "0", i: "1", l: "1", z: "2", s: "5", g: "6", b: "8", u: "v" }),
);
const GROUPS = 3;
const GROUP = 5;

/**
 * Returns a new access code: 15 characters from an alphabet of 26, in groups of five (`K7F2H-…`).
 *
 * A correct code works even after many wrong ones from the same address (see `SignInService`), so only the speed of the
 * server limits guesses. In a year, the longest time for which a code is valid, somebody who tries 10,000 codes per second
 * makes 3 × 10¹¹ guesses, and each can match two forms of a code (see `accessCodeForms`). If 5,000 codes are valid, that is
 * 3 × 10¹⁵ chances to find one of 26¹⁵ = 1.7 × 10²¹ codes (70 random bits): 1 in 500,000.
 */
export function newAccessCode(): string {
  const group = (): string => Array.from({ length: GROUP }, () => ALPHABET[randomInt(ALPHABET.length)]).join("");
  return Array.from({ length: GROUPS }, group).join("-");
}

/** Returns the form of a code that is hashed, so that capitals, spaces and hyphens do not matter. */
export function normalAccessCode(code: string): string {
  return code
    .trim()
    .toLowerCase()
    .replaceAll(/[\s-]+/g, "");
}

/**
 * Returns the forms in which a typed code can be correct: as it was typed and, if that is different, with look-alike
 * characters replaced. Codes of the demo and codes issued by earlier versions can contain these characters.
 */
export function accessCodeForms(typed: string): string[] {
  const form = normalAccessCode(typed);
  return [...new Set([form, form.replaceAll(/[a-z]/g, (letter) => LOOK_ALIKES.get(letter) ?? letter)])];
}

/** Returns a new refresh token with 256 random bits. */
export function newRefreshToken(): string {
  return randomBytes(32).toString("base64url");
}
