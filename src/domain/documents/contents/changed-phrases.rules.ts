import { diffWords } from "../../recommendation/word-diff.rules.js";

export interface ChangedPhrase {
  readonly before: string;
  readonly after: string;
}

/** The words before and after a change by which a reader finds it. */
const LEADING = /(?:\S+\s+){0,2}\S*$/;
const TRAILING = /^\S*(?:\s+\S+){0,2}/;
/** These patterns look only at so many characters. */
const REACH = 100;

/** Returns each passage that differs, with a few words on both sides. Changes that lie closer together are one passage. */
export function changedPhrases(before: string, after: string): ChangedPhrase[] {
  const pieces = diffWords(before, after);
  const phrases: ChangedPhrase[] = [];
  let [old, now, isChanged] = ["", "", false];
  for (const [index, { op, text }] of pieces.entries()) {
    if (op !== "EQUAL") {
      if (op === "DELETE") old += text;
      else now += text;
      isChanged = true;
    } else if (isChanged && index < pieces.length - 1 && text.trim().split(/\s+/).length <= 4) {
      [old, now] = [old + text, now + text];
    } else {
      const end = TRAILING.exec(text.slice(0, REACH))![0];
      if (isChanged) phrases.push({ before: (old + end).trim(), after: (now + end).trim() });
      old = now = LEADING.exec(text.slice(-REACH))![0];
      isChanged = false;
    }
  }
  if (isChanged) phrases.push({ before: old.trim(), after: now.trim() });
  // The comparison ignores what a reader cannot see, such as the kind of a space.
  return phrases.length > 0 ? phrases : [{ before, after }];
}
