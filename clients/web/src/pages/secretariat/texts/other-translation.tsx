import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { directionOf } from "./translation.js";

interface OtherTranslationProps {
  readonly text: string;
  readonly to: Locale;
  readonly onUse: () => void;
  readonly onKeep: () => void;
}

/** Shows what somebody else has filed while the user was typing, and asks which translation to keep. */
export function OtherTranslation({ text, to, onUse, onKeep }: OtherTranslationProps) {
  return (
    <div className="notice is-warning" role="status">
      <p>{t("translate.other")}</p>
      <p lang={to.toLowerCase()} dir={directionOf(to)}>
        {text}
      </p>
      <div className="row-of-buttons">
        <button type="button" className="button" onClick={onUse}>
          {t("translate.useOther")}
        </button>
        <button type="button" className="button" onClick={onKeep}>
          {t("translate.keepMine")}
        </button>
      </div>
    </div>
  );
}
