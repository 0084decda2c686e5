import { useId } from "react";
import { t } from "../../../messages/messages.js";
import { ApplicableRules, Deadlines, hasDeadline, Terms } from "./ballot-terms.js";
import type { NewBallot } from "./use-new-ballot.js";

interface SettingsProps {
  readonly ballot: NewBallot;
}

/** The fields for a vote in another way than usual. */
export function BallotSettings({ ballot: { terms, amendmentId } }: SettingsProps) {
  const { mode, minutes, question } = terms;
  const note = useId();
  return (
    <Terms
      terms={terms}
      rules={terms.rules}
      ruleSet={terms.ruleSet}
      isAnotherRound={terms.previous !== undefined}
      {...terms.setters}
    >
      {hasDeadline(mode) && <Deadlines minutes={minutes.text} onChoose={minutes.write} />}
      <label>
        {t("opening.question")}
        <input
          dir="auto"
          aria-describedby={note}
          value={question.text}
          onInput={({ currentTarget }) => question.write(currentTarget.value)}
        />
      </label>
      {/* A question in the chair's own words changes what is read out, not what is decided. */}
      <p id={note} className="notice is-warning" hidden={question.text.trim() === ""}>
        {t(amendmentId ? "opening.yesAdopts.amendment" : "opening.yesAdopts.text")}
      </p>
    </Terms>
  );
}

export function BallotRules({ ballot: { text, amendmentId, terms } }: SettingsProps) {
  return (
    <ApplicableRules
      text={text}
      ruleSet={terms.ruleSet}
      mode={terms.mode}
      majority={terms.majority}
      visibility={terms.tallyVisibility}
      minutes={terms.minutes.text}
      isNewAmendment={text.amendments.some(({ id, state }) => id === amendmentId && state === "PROPOSED")}
      hasLanguageGate={terms.rules?.hasLanguageGate ?? false}
    />
  );
}
