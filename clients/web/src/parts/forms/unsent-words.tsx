import "./unsent-words.css";
import { t } from "../../messages/messages.js";

interface UnsentWordsProps {
  readonly text: string;
  /** Why they were not sent. */
  readonly why?: string;
  readonly onDiscard: () => void;
}

/** Shows what the user had typed or chosen in a form that has closed, until they delete it. */
export function UnsentWords({ text, why = t("page.unsent"), onDiscard }: UnsentWordsProps) {
  return (
    <div className="notice is-warning unsent" role="status">
      <p>{why}</p>
      <p className="unsent-words" dir="auto">
        {text}
      </p>
      <button type="button" className="button is-small" onClick={onDiscard}>
        {t("page.deleteWords")}
      </button>
    </div>
  );
}
