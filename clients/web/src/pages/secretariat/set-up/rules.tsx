import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { DialogButton } from "./dialog-button.js";
import { RulesDialog } from "./rules-dialog.js";
import { labelOf, sentencesOf, valuesOf } from "./rules-values.js";
import { isLoneRoundTable, rulesInUse, titleOf, useStructure } from "./structure.js";

/** The rules as sentences, with an example of the quorum. */
export function Rules() {
  const { conference, mayRearrange } = useStructure();
  const { roundTables } = conference;
  const ruleSet = rulesInUse(conference);
  const { measure } = ruleSet.quorum;
  const [quorum, ...others] = sentencesOf(valuesOf(ruleSet));
  const example = roundTables.find(({ kind }) => kind === "PLENARY") ?? roundTables[0];
  const figures = example && { base: example.quorum.baseCount, required: example.quorum.requiredCount };
  return (
    <section aria-label={t("setUp.rules")}>
      <div className="structure-heading">
        <h2>{t("setUp.rules")}</h2>
        {mayRearrange && (
          <DialogButton dialog={(close) => <RulesDialog onClose={close} />}>
            <Icon name="pen" /> {t("rules.change")}
          </DialogButton>
        )}
      </div>
      <div className="panel">
        <p className="quiet" dir="auto">
          {ruleSet.title} · {ruleSet.citation}
        </p>
        <ul className="rules">
          <li>
            {quorum} {measure !== "PRESENCE" && `${enumLabel("rule.measure", measure)} `}
            {example && <strong>{t("rule.example", { ...figures, table: titleOf(example) })}</strong>}
          </li>
          <li>{t("rule.mayCast", { functions: list(ruleSet.mayCast.map((one) => enumLabel("function", one))) })}</li>
          {others.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
          {ruleSet.bodies.map((body) => (
            <li key={body.kind}>
              {t(body.hasLanguageGate ? "rule.bodyGated" : "rule.body", {
                body: isLoneRoundTable(conference) ? t("rule.votes") : enumLabel("tableKind", body.kind),
                mode: labelOf("mode", body.mode, ruleSet),
                majority: labelOf("majority", body.majority, ruleSet),
                shown: labelOf("tallyVisibility", body.tallyVisibility, ruleSet),
              })}
            </li>
          ))}
          {!conference.requiresCredentials && <li>{t("people.noCredentials")}</li>}
        </ul>
      </div>
    </section>
  );
}
