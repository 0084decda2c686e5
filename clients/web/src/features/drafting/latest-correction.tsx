import { t } from "../../messages/messages.js";
import { Corrected } from "../../parts/text/corrected.js";
import { numberIn } from "./labels.js";
import type { Outline, Passage } from "./outline.js";

/**
 * For screens that show only one paragraph: the editorial correction of another one or of the title, until the text changes
 * again. Put it above the paragraph's heading, so that nobody takes it for a part of that paragraph.
 */
export function LatestCorrection({ outline, shown }: { readonly outline: Outline; readonly shown: Passage }) {
  const { text, passages } = outline;
  const last = text.editorialCorrections.at(-1);
  if (last?.version !== text.currentVersion.number || last.undoneAt || last.paragraphId === shown.id) return null;
  const passage = passages.find(({ id }) => id === last.paragraphId);
  const label = passage && t("drafting.correctedElsewhere", { number: numberIn(passage) });
  return (
    <div className="latest-correction">
      <Corrected text={{ editorialCorrections: [last] }} paragraphId={last.paragraphId} label={label} />
    </div>
  );
}
