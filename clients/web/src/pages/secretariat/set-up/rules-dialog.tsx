import { useState } from "react";
import { StructureChangeRulesDocument } from "../../../api/generated/structure.js";
import { useSecretObstacle } from "../../../features/limits/use-secret-obstacle.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import type { Effect } from "../../../features/structure/effects.js";
import { FieldGroup, type Option, RangeField, SelectField, Tick } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useSendValues } from "./use-send-values.js";
import {
  BODY_KEYS,
  type BodyKey,
  describeRules,
  labelOf,
  type RuleSet,
  type RuleValues,
  toRulesInput,
  valuesOf,
} from "./rules-values.js";
import { rulesInUse, useStructure } from "./structure.js";

const SHIPPED = [
  { code: "ROTUNDA-GENERIC", label: "form.rulesGeneric", words: "form.rulesGenericWords" },
  { code: "ROTUNDA-HNCB", label: "form.rulesConsensus", words: "form.rulesConsensusWords" },
] as const;

interface FieldsProps {
  readonly values: RuleValues;
  readonly set: (values: Partial<RuleValues>) => void;
}

/** Changes single rules, or replaces all by a shipped set. */
export function RulesDialog({ onClose }: Closable) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  const [ruleSet] = useState(() => rulesInUse(conference));
  const first = valuesOf(ruleSet);
  const [values, setValues] = useState(first);
  const [basedOn, setBasedOn] = useState("");
  const set = (some: Partial<RuleValues>): void => setValues((earlier) => ({ ...earlier, ...some }));
  const shipped = SHIPPED.find(({ code }) => code === basedOn);
  const changes: Effect[] = shipped
    ? [{ icon: "pen", title: t("rules.replaced", { name: t(shipped.label) }), words: t(shipped.words) }]
    : describeRules(first, values, ruleSet);
  const input = { ...(shipped ? { basedOn } : toRulesInput(first, values)), conferenceId: conference.id };
  const send: SendChange = (attempt) =>
    mutate(StructureChangeRulesDocument, { input: { ...input, ...attempt }, locale: locale() });
  return (
    <ChangeDialog
      hasDryRun={changes.length > 0}
      title={t("rules.change")}
      label={t("rules.change")}
      effects={[...changes, { icon: "check", title: t("rules.later"), words: t("rules.laterWords") }]}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    >
      <SelectField
        name="basedOn"
        label={t("form.start")}
        hint={shipped && `${t(shipped.words)} ${t("rules.shippedWords")}`}
        options={[["", t("rules.present")], ...SHIPPED.map(({ code, label }): Option => [code, t(label)])]}
        value={basedOn}
        onChange={setBasedOn}
      />
      {!shipped && <BallotFields ruleSet={ruleSet} values={values} set={set} />}
      {!shipped && <QuorumFields values={values} set={set} />}
      {!shipped && <OtherFields values={values} set={set} />}
    </ChangeDialog>
  );
}

/** The rules for ballots, of all kinds of round tables or of one. */
function BallotFields({ ruleSet, values: { bodies }, set }: FieldsProps & { readonly ruleSet: RuleSet }) {
  const [scope, setScope] = useState("");
  const obstacle = useSecretObstacle(useStructure().conference.id);
  const chosen = bodies.filter(({ kind }) => scope === "" || kind === scope);
  const field = (key: BodyKey) => {
    const choices = choicesOf(key, ruleSet);
    const [value, ...others] = new Set(chosen.map((body) => String(body[key])));
    const options = choices.map((one): Option => [
      String(one),
      labelOf(key, one, ruleSet),
      one === "SECRET" && obstacle !== null,
    ]);
    const choose = (text: string): void => {
      const choice = choices.find((one) => String(one) === text);
      if (choice === undefined) return;
      set({ bodies: bodies.map((body) => (chosen.includes(body) ? { ...body, [key]: choice } : body)) });
    };
    return (
      <SelectField
        key={key}
        name={`bodies.${key}`}
        label={t(`rules.${key}`)}
        options={others.length > 0 ? [["", t("rules.differs")], ...options] : options}
        value={others.length > 0 ? "" : value!}
        onChange={choose}
      />
    );
  };
  return (
    <FieldGroup name="bodies" label={t("rules.ballots")}>
      {bodies.length > 1 && (
        <SelectField
          name="bodies.kind"
          label={t("rules.scope")}
          options={[
            ["", t("rules.allKinds")],
            ...bodies.map(({ kind }): Option => [kind, enumLabel("tableKind", kind)]),
          ]}
          value={scope}
          onChange={setScope}
        />
      )}
      <div className="change-row">{BODY_KEYS.slice(0, 2).map(field)}</div>
      {obstacle && <p className="small quiet">{obstacle}</p>}
      {BODY_KEYS.slice(2).map(field)}
    </FieldGroup>
  );
}

const MAJORITIES = ["SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"];

function choicesOf(key: BodyKey, { majorities, bodies }: RuleSet): readonly (string | boolean)[] {
  if (key === "mode") return ["CONSENSUS", "RECORDED", "ROLL_CALL", "SECRET"];
  if (key === "tallyVisibility") return ["LIVE", "TURNOUT", "HIDDEN"];
  if (key === "hasLanguageGate") return [true, false];
  return [
    ...new Set([...MAJORITIES, ...majorities.map(({ name }) => name), ...bodies.map(({ majority }) => majority)]),
  ];
}

function QuorumFields({ values: { quorum }, set }: FieldsProps) {
  const change = (some: Partial<RuleValues["quorum"]>): void => set({ quorum: { ...quorum, ...some } });
  const figures = quorum.kind === "NUMBER" ? (["number"] as const) : (["numerator", "denominator"] as const);
  const isTooLarge = quorum.kind !== "NUMBER" && Number(quorum.numerator) >= Number(quorum.denominator);
  return (
    <FieldGroup
      name="quorum"
      label={t("rules.quorum")}
      refusals={isTooLarge ? { VALUE_INVALID: t("rules.tooLarge") } : {}}
    >
      <div className="change-row">
        <SelectField
          name="quorum.kind"
          label={t("rules.mustAttend")}
          options={(["MORE", "AT_LEAST", "NUMBER"] as const).map((kind) => [kind, t(`rules.${kind}`)])}
          value={quorum.kind}
          onChange={(kind) => change({ kind })}
        />
        {figures.map((name) => (
          <RangeField
            key={name}
            type="number"
            min={1}
            max={1000}
            name={`quorum.${name}`}
            label={t(`rules.${name}`)}
            value={quorum[name]}
            onChange={(value) => change({ [name]: value })}
          />
        ))}
      </div>
      <SelectField
        name="quorum.basis"
        label={t("rules.basis")}
        options={(["MEMBERS", "ACCREDITED"] as const).map((basis) => [basis, enumLabel("basis", basis)])}
        value={quorum.basis}
        onChange={(basis) => change({ basis })}
      />
    </FieldGroup>
  );
}

function OtherFields({ values, set }: FieldsProps) {
  return (
    <>
      <Tick
        label={t("rule.change")}
        isTicked={values.allowsVoteChange}
        onChange={(allowsVoteChange) => set({ allowsVoteChange })}
      />
      <Tick
        label={t("rule.late")}
        isTicked={values.allowsLateAdmission}
        onChange={(allowsLateAdmission) => set({ allowsLateAdmission })}
      />
      <div className="change-row">
        <RangeField
          type="number"
          min={3}
          max={600}
          name="lockSeconds"
          label={t("rules.lockSeconds")}
          value={values.lockSeconds}
          onChange={(lockSeconds) => set({ lockSeconds })}
        />
        <RangeField
          type="number"
          min={1}
          max={100}
          name="minimumSponsors"
          label={t("rules.minimumSponsors")}
          value={values.minimumSponsors}
          onChange={(minimumSponsors) => set({ minimumSponsors })}
        />
      </div>
    </>
  );
}
