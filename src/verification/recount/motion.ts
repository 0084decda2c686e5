import { canonical, digest } from "./canonical.js";
import type { Sheet } from "./findings.js";
import type { BallotRow } from "./rows.js";
import type { MotionRow, ParagraphRow } from "./motion-rows.js";

/** Checks that a motion is what its ballot stored at the opening, and that its result was applied to the text. */
export function checkMotion(sheet: Sheet, ballot: BallotRow, motion: MotionRow): void {
  const asked = { motion: motion.kind, paragraphIds: motion.paragraphIds && [...motion.paragraphIds] };
  sheet.compare("TEXT", canonical(asked), ballot.subject ?? "no subject");
  sheet.compare("TEXT", digest(asked), ballot.subjectHash ?? "no subject");
  const separated = new Set(motion.paragraphIds);
  const before = motion.before ?? [];
  const remaining = before.filter(({ id }) => !separated.has(id));
  sheet.compare("TEXT", `${separated.size} separated`, `${before.length - remaining.length} separated`);
  const outcome = motion.isApplied ? ballot.decision?.outcome : undefined;
  const requireState = (state: string): void => {
    if (!ballot.isAnnulled) sheet.compare("TEXT", `the state ${state}`, `the state ${motion.textState}`);
  };
  if (motion.kind === "NO_ACTION") return outcome === "ADOPTED" ? requireState("DEFERRED") : undefined;
  if (outcome !== "NOT_ADOPTED" || ballot.mode === "CONSENSUS") return;
  if (!saysSomething(remaining)) return requireState("NOT_ADOPTED");
  sheet.compare("TEXT", hashOf(remaining), motion.after ? hashOf(motion.after) : "no new version");
}

/** Returns whether there is an operative paragraph, other than a heading, before the first annex. */
function saysSomething(paragraphs: readonly ParagraphRow[]): boolean {
  const first = paragraphs.find(({ kind, level }) => kind === "OPERATIVE" && level !== "HEADING");
  return first !== undefined && first.level !== "ANNEX";
}

const hashOf = (paragraphs: readonly ParagraphRow[]): string => digest(paragraphs.map((one) => ({ ...one })));
