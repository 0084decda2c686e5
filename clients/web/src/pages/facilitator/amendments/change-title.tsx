import { nameOf } from "../../../parts/names.js";
import { changeOf } from "../../../parts/text/change-of.js";
import type { Amendment } from "../../../features/chair/types.js";

/** Who changes what, such as "Angola changes paragraph 1". */
export function ChangeTitle({ amendment }: { readonly amendment: Amendment }) {
  return (
    <span>
      <strong>
        <bdi>{nameOf(amendment.proposedBy)}</bdi>
      </strong>{" "}
      {changeOf(amendment)}
    </span>
  );
}

/** Returns the number of the paragraph that changes, or after which one is added. Paragraphs of the preamble have none. */
export const paragraphNumberOf = ({ kind, paragraph, afterParagraph }: Amendment) =>
  (kind === "ADD" ? afterParagraph : paragraph)?.number;
