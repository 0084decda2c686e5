import { type ReactNode, useState } from "react";
import { missingLanguages } from "../../../features/chair/questions.js";
import { FacilitatorBallotRulesDocument, FacilitatorTextDocument } from "../../../api/generated/facilitator.js";
import type { BallotMode, ChairRulesFragment as RuleSet, TallyVisibility } from "../../../api/generated/types.js";
import { useApp } from "../../../parts/app-context.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { isStandardMajority, majorityLabel } from "../../../parts/ballot/majority-label.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { locale, t } from "../../../messages/messages.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useSecretObstacle } from "../../../features/limits/use-secret-obstacle.js";
import { Icon } from "../../../parts/icon.js";
import type { TextDetails } from "../../../features/chair/types.js";

type BodyRules = RuleSet["bodies"][number];
type MajorityRule = RuleSet["majorities"][number];

/** Minutes until the ballot closes automatically, or "none" if the chair closes it. */
const DEADLINES = ["none", "1", "2", "3", "5", "10", "15"];

const VISIBILITIES: readonly TallyVisibility[] = ["LIVE", "TURNOUT", "HIDDEN"];

interface RulesOfBallot {
  readonly ruleSet: RuleSet;
  readonly rules: BodyRules | undefined;
  /** False while those of an earlier round are loaded. The conference's stand in for them. */
  readonly areKnown: boolean;
}

/** Returns the rules for a new ballot. A further round keeps those of the one before. */
export function useRules(previous?: TextDetails["ballots"][number]): RulesOfBallot {
  const { conference, kind } = useRoundTable().roundTable;
  const isCurrent = !previous || previous.ruleSet.id === conference.ruleSet.id;
  const variables = { id: previous?.id ?? "" };
  const [{ data }] = useQuery({ query: FacilitatorBallotRulesDocument, variables, pause: isCurrent });
  const ruleSet = (!isCurrent && data?.ballot?.ruleSet) || conference.ruleSet;
  const areKnown = isCurrent || ruleSet.id === previous.ruleSet.id;
  return { ruleSet, rules: ruleSet.bodies.find((one) => one.kind === kind), areKnown };
}

interface TermsProps {
  readonly terms: {
    readonly mode: BallotMode;
    readonly majority: string;
    readonly tallyVisibility: TallyVisibility;
  };
  readonly rules: BodyRules | undefined;
  readonly ruleSet: RuleSet;
  readonly isAnotherRound: boolean;
  readonly onMode: (mode: BallotMode) => void;
  readonly onMajority: (majority: string) => void;
  readonly onVisibility: (visibility: TallyVisibility) => void;
  readonly children: ReactNode;
}

/** The fields for a vote in another way than usual. */
export function Terms(props: TermsProps) {
  const { terms, rules, ruleSet, isAnotherRound, onMode, onMajority, onVisibility, children } = props;
  const { mode, majority, tallyVisibility } = terms;
  const majorities = isAnotherRound ? [majority] : (rules?.majorities ?? [majority]);
  const obstacle = useSecretObstacle(
    useRoundTable().roundTable.conference.id,
    rules?.modes.includes("SECRET") ?? false,
  );
  return (
    <>
      <Choice
        label={t("opening.mode")}
        kind="mode"
        value={mode}
        of={rules?.modes ?? [mode]}
        off={obstacle && "SECRET"}
        onChoose={(one) => onMode(one as BallotMode)}
      />
      {obstacle && (
        <p className={mode === "SECRET" ? "notice is-warning" : "small quiet"} role="status">
          {obstacle}
        </p>
      )}
      {mode !== "CONSENSUS" && (
        <Choice
          label={t("opening.majority")}
          kind="majority"
          value={majority}
          of={majorities.filter((one) => one !== "CONSENSUS")}
          majorities={ruleSet.majorities}
          onChoose={onMajority}
        />
      )}
      {(mode === "RECORDED" || mode === "ROLL_CALL") && (
        <Choice
          label={t("opening.visibility")}
          kind="visibility"
          value={tallyVisibility}
          of={VISIBILITIES}
          onChoose={(one) => onVisibility(one as TallyVisibility)}
        />
      )}
      {children}
    </>
  );
}

/** Whether the server would refuse this mode. The rules can prescribe it, and only the chair may choose another. */
export const useIsRefused = (mode: BallotMode): boolean =>
  useSecretObstacle(useRoundTable().roundTable.conference.id, mode === "SECRET") !== null;

/** The chair decides when a consensus is found and when the last delegation has been called. */
export const hasDeadline = (mode: BallotMode): boolean => mode === "RECORDED" || mode === "SECRET";

/** A consensus has no majority, and only recorded votes and roll calls have a tally that can be shown. */
export const termsOf = (mode: BallotMode, majorityName: string, tallyVisibility: TallyVisibility) =>
  mode === "CONSENSUS" ? { mode } : { mode, majorityName, ...(mode === "SECRET" ? {} : { tallyVisibility }) };

/** Returns the text as it is now. It may change while the dialog is open, for example when a translation is approved. */
export function useCurrentText(shown: TextDetails): TextDetails {
  const variables = { id: shown.id, locale: locale() };
  const [{ data }] = useQuery({ query: FacilitatorTextDocument, variables, requestPolicy: "cache-only" });
  return data?.recommendation ?? shown;
}

interface ChoiceProps {
  readonly label: string;
  readonly kind: string;
  readonly value: string;
  readonly of: readonly string[];
  /** A value that cannot be chosen. */
  readonly off?: string | null;
  readonly majorities?: readonly MajorityRule[];
  readonly onChoose: (value: string) => void;
}

export function Choice({ label, kind, value, of, off, majorities = [], onChoose }: ChoiceProps) {
  const labelOf = (one: string): string =>
    kind === "majority"
      ? majorityLabel(
          one,
          majorities.find(({ name }) => name === one),
        )
      : enumLabel(kind, one);
  return (
    <label>
      {label}
      <select value={value} onChange={({ target }) => onChoose(target.value)}>
        {of.map((one) => (
          <option key={one} value={one} disabled={one === off}>
            {labelOf(one)}
          </option>
        ))}
      </select>
    </label>
  );
}

function majoritySentence(majority: MajorityRule, members: number, isMotion = false): string {
  const values = { majority: majorityLabel(majority.name, majority) };
  if (isMotion) return t("opening.yesNeeds", values);
  if (!isStandardMajority(majority.name)) return t("opening.adopts.OTHER", values);
  return t(`opening.adopts.${majority.name}` as "opening.adopts.SIMPLE", { members });
}

interface ApplicableRulesProps {
  readonly text: TextDetails;
  readonly ruleSet: RuleSet;
  readonly mode: BallotMode;
  readonly majority: string;
  readonly visibility: TallyVisibility;
  readonly minutes: string;
  readonly isNewAmendment: boolean;
  readonly hasLanguageGate: boolean;
  /** A motion adopts nothing. Its dialog says itself what a consensus does. */
  readonly isMotion?: boolean;
}

/** What will apply, in words: who may vote, the majority, what others see, and what is still missing. */
export function ApplicableRules({ text: shown, mode, majority, visibility, minutes, ...rest }: ApplicableRulesProps) {
  const text = useCurrentText(shown);
  const { roundTable } = useRoundTable();
  const { quorum, seats } = roundTable;
  const { ruleSet } = rest;
  const rule = ruleSet.majorities.find(({ name }) => name === majority);
  const entitled = seats.filter(({ delegation }) => delegation.mayVote);
  const present = entitled.filter(({ isPresent }) => isPresent).length;
  const missing = missingLanguages(text);
  const lines = [
    rest.isNewAmendment && t("opening.admissible"),
    t("opening.entitled", { entitled: entitled.length, present }),
    mode === "CONSENSUS"
      ? !rest.isMotion && t("opening.consensus")
      : rule && majoritySentence(rule, quorum.baseCount, rest.isMotion),
    mode === "SECRET" && t("opening.secret", { papers: ruleSet.disclosure.minimumPapers }),
    (mode === "RECORDED" || mode === "ROLL_CALL") && t(`opening.sees.${visibility}`),
    hasDeadline(mode) &&
      (minutes === "none" ? t("opening.noDeadline") : t("opening.closesAfter", { count: Number(minutes) })),
  ];
  return (
    <ul className="objects">
      {lines.filter(Boolean).map((line) => (
        <li key={line as string}>
          <Icon name="check" /> {line}
        </li>
      ))}
      {!quorum.isMet && (
        <li data-wrong>
          <Icon name="warning" /> {t("quorum.notMet", { required: quorum.requiredCount, missing: -quorum.margin })}
        </li>
      )}
      {rest.hasLanguageGate && missing.length > 0 && (
        <li data-wrong>
          <Icon name="warning" /> {t("opening.gate", { count: missing.length })}{" "}
          {missing.map(({ locale: one }) => enumLabel("language", one)).join(" · ")}
        </li>
      )}
    </ul>
  );
}

/** The time at which the ballot closes, as minutes from now. A retry counts from its own click. */
export function useDeadline() {
  const { clock } = useApp();
  const [minutes, setMinutes] = useState("2");
  return {
    minutes,
    choose: setMinutes,
    closesAt: (): string | null =>
      minutes === "none" ? null : new Date(clock.now() + Number(minutes) * 60_000).toISOString(),
  };
}

export function Deadlines({
  minutes,
  onChoose,
}: {
  readonly minutes: string;
  readonly onChoose: (minutes: string) => void;
}) {
  return (
    <label>
      {t("opening.deadline")}
      <select value={minutes} onChange={({ target }) => onChoose(target.value)}>
        {DEADLINES.map((one) => (
          <option key={one} value={one}>
            {one === "none" ? t("opening.noDeadline") : t("opening.minutes", { count: Number(one) })}
          </option>
        ))}
      </select>
    </label>
  );
}
