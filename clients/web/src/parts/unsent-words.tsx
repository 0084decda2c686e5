import { t } from "../messages/messages.js";

interface UnsentWordsProps {
  readonly text: string;
  readonly onDiscard: () => void;
}

/** Stands where a form has gone under somebody's hands. It keeps what they had typed or chosen, until they discard it. */
export function UnsentWords({ text, onDiscard }: UnsentWordsProps) {
  return (
    <div className="notice is-warning" role="status">
      <p>{t("page.unsent")}</p>
      <p dir="auto">{text}</p>
      <button type="button" className="button is-small" onClick={onDiscard}>
        {t("page.close")}
      </button>
    </div>
  );
}
