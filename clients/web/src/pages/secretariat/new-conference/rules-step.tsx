import { t } from "../../../messages/messages.js";
import type { RuleSet } from "./conference-draft.js";
import { useField, useForm } from "./form-context.js";

const SHIPPED = ["ROTUNDA-GENERIC", "ROTUNDA-HNCB"] as const;

/** Returns the code of a rule set, such as ROTUNDA-HNCB. */
export const codeOf = (ruleSet: RuleSet): string => (typeof ruleSet === "string" ? ruleSet : ruleSet.code);

/** Step 4: the rules of procedure. Rules of one's own come from the last edition or from a file. */
export function RulesStep({ earlier }: { readonly earlier: RuleSet | null }) {
  const { draft, change } = useForm();
  const [attributes, problem] = useField("/ruleSet");
  const offered = [
    ...(earlier === null ? [] : [earlier]),
    ...SHIPPED.filter((code) => earlier === null || codeOf(earlier) !== code),
  ];
  return (
    <>
      <fieldset>
        <legend>{t("form.rules")}</legend>
        <div className="form-options is-column">
          {offered.map((ruleSet) => (
            <label key={codeOf(ruleSet)} className="form-option">
              <input
                {...attributes}
                type="radio"
                name="rules"
                checked={codeOf(draft.ruleSet) === codeOf(ruleSet)}
                onChange={() => change({ ...draft, ruleSet }, "/ruleSet")}
              />
              <span>
                {ruleSet === "ROTUNDA-GENERIC" && t("form.rulesGeneric")}
                {ruleSet === "ROTUNDA-HNCB" && t("form.rulesConsensus")}
                {typeof ruleSet !== "string" && t("form.rulesEarlier")}
                <small dir="auto">
                  {ruleSet === "ROTUNDA-GENERIC" && t("form.rulesGenericWords")}
                  {ruleSet === "ROTUNDA-HNCB" && t("form.rulesConsensusWords")}
                  {typeof ruleSet !== "string" && `${ruleSet.title} (${ruleSet.code})`}
                </small>
              </span>
            </label>
          ))}
        </div>
        {problem}
      </fieldset>
      <p className="quiet">{t("form.rulesWords")}</p>
    </>
  );
}
