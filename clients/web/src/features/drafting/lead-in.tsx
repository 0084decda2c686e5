import { leadInOf, type Outline, type Passage, wordingOf } from "./outline.js";

/** The words before a sub-paragraph, which is no sentence without them. */
export function LeadIn({ outline, passage }: { readonly outline: Outline; readonly passage: Passage }) {
  return leadInOf(outline, passage).map((line) => (
    <p key={line.key} className="lead-in" lang={line.locale.toLowerCase()} dir="auto">
      {wordingOf(line)}
    </p>
  ));
}
