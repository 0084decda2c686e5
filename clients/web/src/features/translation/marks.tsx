import type { TranslationMark } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";

/** Says what readers must know about the translation of an adopted text. */
export function Marks({
  marks,
  className,
}: {
  readonly marks: readonly TranslationMark[];
  readonly className: string;
}) {
  return marks.map((mark) => (
    <p key={mark} className={className}>
      {t(`translation.adopted.${mark}`)}
    </p>
  ));
}
