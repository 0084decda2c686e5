import { createHash } from "node:crypto";
import { canonical, digest, type Value } from "./canonical.js";
import type { Sheet } from "./findings.js";
import type { AmendmentRow, BallotRow } from "./rows.js";

type Members = { readonly [key: string]: Value };

/**
 * Checks what was voted on. The ballot stores it as it was at the opening, because it can change later: languages are
 * conformed and amendments are reworded. It must match the hash of the ballot and agree with the data that never
 * changes.
 */
export function checkSubject(sheet: Sheet, ballot: BallotRow): void {
  const { subject, subjectHash, amendment } = ballot;
  sheet.compare(
    "TEXT",
    subjectHash === null ? "no subject" : "a subject",
    subject === null ? "no subject" : "a subject",
  );
  if (subject === null || subjectHash === null) return;
  const read = readJson(subject);
  if (amendment) checkAmendment(sheet, ballot, amendment, isMembers(read) ? read : {});
  if (amendment) return sheet.compare("TEXT", sha256(subject), subjectHash);
  checkLanguages(sheet, ballot, Array.isArray(read) ? read.filter(isMembers) : []);
}

/** For a whole text, the ballot stores languages with hashes. The texts are rows that never change. */
function checkLanguages(sheet: Sheet, { texts, version, subjectHash }: BallotRow, listed: readonly Members[]): void {
  const settled = new Map(texts.map(({ locale, text }) => [locale, text.normalize("NFC")]));
  const read = listed.map(({ locale = null, sha256: hash }) => ({
    hash,
    locale,
    text: (typeof locale === "string" && settled.get(locale)) || "",
  }));
  sheet.none(
    "TEXT",
    "languages that read otherwise than at the opening",
    read.filter(({ text, hash }) => sha256(text) !== hash),
  );
  const original = read.filter(({ locale }) => locale === version.locale);
  sheet.compare("TEXT", "1 original", `${original.length} original`);
  sheet.compare("TEXT", digest(read.map(({ locale, text }) => ({ locale, text }))), subjectHash ?? "");
}

/**
 * Several amendments can change one paragraph, so the text that was voted on also has words that were adopted before.
 * Nobody else may have added a word. Its place is not compared, because it changes when paragraphs before it are added
 * or removed.
 */
function checkAmendment(sheet: Sheet, ballot: BallotRow, amendment: AmendmentRow, subject: Members): void {
  const { texts, hasPlace, fixed, result } = amendment;
  const { place = null, text = null, changes, ...rest } = subject;
  sheet.compare("TEXT", canonical(fixed), canonical(rest));
  sheet.compare("TEXT", `place: ${hasPlace}`, `place: ${place !== null}`);
  const known = new Set(texts.flatMap(wordsOf));
  const unknown = typeof text === "string" ? wordsOf(text).filter((word) => !known.has(word)) : [];
  sheet.none("TEXT", "words that nobody proposed", unknown);
  if (Array.isArray(changes)) return checkChanges(sheet, ballot, amendment, changes.filter(isMembers), text);
  const hasText = fixed["kind"] === "ADD" || fixed["kind"] === "REPLACE";
  sheet.compare("TEXT", `text: ${hasText}`, `text: ${typeof text === "string"}`);
  if (result === null || ballot.decision?.outcome !== "ADOPTED" || fixed["kind"] === "MOVE") return;
  const read = (value: unknown): string =>
    typeof value === "string" ? sha256(value.normalize("NFC")) : "no paragraph";
  sheet.compare("TEXT", read(text), read(result.text));
}

/** An amendment with several changes: their texts together are its text, and the next version has each of them. */
function checkChanges(
  sheet: Sheet,
  ballot: BallotRow,
  { result, version }: AmendmentRow,
  changes: readonly Members[],
  text: Value,
): void {
  const textOf = (value: Value | undefined): string => (typeof value === "string" ? value.normalize("NFC") : "");
  const texts = changes.flatMap((change) => (change["text"] === null ? [] : textOf(change["text"])));
  sheet.compare("TEXT", sha256(texts.join("\n\n")), sha256(textOf(text)));
  if (result === null || ballot.decision?.outcome !== "ADOPTED") return;
  const paragraphs = version ?? [];
  const isMissing = (change: Members): boolean => {
    const at = paragraphs.findIndex(({ id }) => id === (change["paragraphId"] ?? change["id"]));
    if (change["text"] === null) return (change["kind"] === "DELETE") !== (at === -1);
    const whole = textOf(change["text"]);
    const parts = change["levels"] ? whole.split(/\n\s*\n/).flatMap((part) => part.trim() || []) : [whole];
    return parts.some((part, index) => at === -1 || textOf(paragraphs[at + index]?.text) !== part);
  };
  sheet.none("TEXT", "changes that the next version lacks", changes.filter(isMissing));
}

const wordsOf = (text: string): string[] => text.normalize("NFC").match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

function readJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

const isMembers = (value: unknown): value is Members =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const sha256 = (text: string): string => createHash("sha256").update(text, "utf8").digest("hex");
