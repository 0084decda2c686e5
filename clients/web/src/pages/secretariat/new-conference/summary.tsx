import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import type { Edition } from "./conference-draft.js";
import { useForm } from "./form-context.js";
import { codeOf } from "./rules-step.js";

/** What the form contains already. */
export function Summary({ edition }: { readonly edition: Edition | undefined }) {
  const { draft } = useForm();
  const items = draft.roundTables.reduce((sum, { agenda }) => sum + agenda.length, 0);
  return (
    <aside className="making-summary">
      <h2>{edition ? t("form.takenOver", { number: edition.conference.number - 1 }) : t("form.soFar")}</h2>
      <dl>
        <div>
          <dt>{t("stage.delegations")}</dt>
          <dd className="number">{number(draft.delegations.length)}</dd>
        </div>
        <div>
          <dt>{t("stage.roundTables")}</dt>
          <dd className="number">{number(draft.roundTables.length)}</dd>
        </div>
        {items > 0 && (
          <div>
            <dt>{t("form.agendaItems")}</dt>
            <dd className="number">{number(items)}</dd>
          </div>
        )}
        <div>
          <dt>{t("stage.rules")}</dt>
          <dd>
            <bdi>{codeOf(draft.ruleSet)}</bdi>
          </dd>
        </div>
      </dl>
      <p className="quiet">{t("form.nothingYet")}</p>
    </aside>
  );
}
