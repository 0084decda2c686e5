import { type FormEvent, useId, useState } from "react";
import { FacilitatorOpenBallotDocument } from "../../../api/generated/facilitator-actions.js";
import type { BallotMode, TallyVisibility } from "../../../api/generated/types.js";
import { idempotencyKey, useAction } from "../../../parts/action.js";
import { Dialog } from "../../../parts/dialog.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { t } from "../../../messages/messages.js";
import { NobodyMayVoteDialog, useNobodyMayVote } from "./nobody-may-vote-dialog.js";
import { ballotToRepeat, numberOf } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { Problem } from "../../../parts/problem.js";
import {
  ApplicableRules,
  Deadlines,
  hasDeadline,
  majorityFor,
  Terms,
  termsOf,
  useCurrentText,
  useDeadline,
  useRules,
} from "./ballot-terms.js";
import { useChangedMeanwhile } from "./changed-meanwhile.js";
import { trackOpenings } from "./track-openings.js";
import { References } from "../amendments/references.js";
import { Unreadable } from "../../../features/translation/unreadable.js";
import { ProposalWarning } from "../../../features/amendments/waiting-proposals.js";

interface OpenBallotDialogProps {
  /** The text when the dialog was opened. */
  readonly text: TextDetails;
  readonly amendmentId: string | null;
  /** How the delegations decide. By default as the rules prescribe. */
  readonly mode?: BallotMode;
  readonly onClose: () => void;
}

/**
 * The dialog that opens a ballot. It says in words what will apply, and starts with the values that the rules prescribe.
 * Opening a vote on an amendment also rules that the amendment is admissible.
 */
export function OpenBallotDialog({ text, amendmentId, mode: initialMode, onClose }: OpenBallotDialogProps) {
  const open = useAction(FacilitatorOpenBallotDocument);
  const [hasOpened] = useState(trackOpenings);
  const [isChanging, change] = useState(false);
  const amendment = text.amendments.find(({ id }) => id === amendmentId);
  const repeated = ballotToRepeat(text, amendmentId);
  const previous = repeated?.allowsAnotherRound ? repeated : undefined; // a vote without a quorum was no round
  const { ruleSet, rules, areKnown } = useRules(previous);
  // What the chair has not chosen follows the rules, which can change while the dialog is open.
  const [mode = rules?.mode ?? "RECORDED", setMode] = useState(initialMode);
  const [majority = previous?.majorityRule?.name ?? majorityFor(amendmentId, rules), setMajority] = useState<string>();
  const [tallyVisibility = rules?.tallyVisibility ?? "TURNOUT", setVisibility] = useState<TallyVisibility>();
  const deadline = useDeadline();
  const [question, setQuestion] = useState("");
  const [key, setKey] = useState(idempotencyKey);
  const { notice, seenVersion } = useChangedMeanwhile(text);
  if (useNobodyMayVote()) return <NobodyMayVoteDialog onClose={onClose} />;
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const closesAt = hasDeadline(mode) ? deadline.closesAt() : null;
    const input = {
      recommendationId: text.id,
      expectedVersion: seenVersion,
      ...(amendmentId ? { amendmentId } : {}),
      ...termsOf(mode, majority, tallyVisibility),
      ...(question.trim() ? { question } : {}),
      ...(closesAt ? { closesAt } : {}),
      // The same key opens the same ballot again only if the same values were chosen.
      idempotencyKey: `${key} ${mode} ${majority} ${tallyVisibility} ${closesAt} ${seenVersion}`,
    };
    if (hasOpened(input, await open.run({ input }))) onClose();
  };
  return (
    <Dialog
      title={titleOf(mode, amendment)}
      onClose={onClose}
      actions={
        <>
          {!isChanging && (
            <button type="button" className="button is-plain first" onClick={() => change(true)}>
              {t("opening.another")}
            </button>
          )}
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form="opening" className="button is-main" disabled={open.isBusy || !areKnown}>
            {t(`opening.open.${mode}`)}
          </button>
        </>
      }
    >
      <form id="opening" className="form" onSubmit={(event) => void submit(event)}>
        {notice}
        <Subject text={text} amendmentId={amendmentId} />
        <Unreadable subjectIds={[amendmentId ?? text.id]} />
        {previous && <p className="notice">{t("opening.round", { round: previous.round + 1 })}</p>}
        {isChanging && (
          <Terms
            terms={{ mode, majority, tallyVisibility }}
            rules={rules}
            ruleSet={ruleSet}
            isAnotherRound={previous !== undefined}
            onMode={setMode}
            onMajority={setMajority}
            onVisibility={setVisibility}
          >
            {hasDeadline(mode) && <Deadlines minutes={deadline.minutes} onChoose={deadline.choose} />}
            <OwnQuestion
              value={question}
              isOnAmendment={amendmentId !== null}
              onChange={(value) => (setQuestion(value), setKey(idempotencyKey()))}
            />
          </Terms>
        )}
        <ApplicableRules
          text={text}
          ruleSet={ruleSet}
          mode={mode}
          majority={majority}
          visibility={tallyVisibility}
          minutes={deadline.minutes}
          isNewAmendment={amendment?.state === "PROPOSED"}
          hasLanguageGate={rules?.hasLanguageGate ?? false}
        />
        <p className="small quiet">{t("opening.wayBack")}</p>
        <Problem message={open.problem} />
      </form>
    </Dialog>
  );
}

/** What the vote is about, with the references that it affects. */
function Subject({ text, amendmentId }: Pick<OpenBallotDialogProps, "text" | "amendmentId">) {
  const { waitingProposals } = useCurrentText(text);
  return (
    <>
      <div className="passage">
        {amendmentId ? <AmendedText text={text} amendmentId={amendmentId} /> : <p dir="auto">{text.title}</p>}
      </div>
      {!amendmentId && <ProposalWarning count={waitingProposals.length} before="vote" />}
      <References text={text} amendmentId={amendmentId} />
    </>
  );
}

/** The paragraph as it would read, so that the chair can read it aloud. */
function AmendedText({ text: shown, amendmentId }: { readonly text: TextDetails; readonly amendmentId: string }) {
  const text = useCurrentText(shown);
  const amendment = text.amendments.find(({ id }) => id === amendmentId)!;
  return <AmendmentWords amendment={amendment} lang={text.currentVersion.originalLocale.toLowerCase()} />;
}

/** A question in the chair's own words changes what is read out, not what is decided. */
function OwnQuestion(props: {
  readonly value: string;
  readonly isOnAmendment: boolean;
  readonly onChange: (value: string) => void;
}) {
  const note = useId();
  return (
    <>
      <label>
        {t("opening.question")}
        <input
          dir="auto"
          aria-describedby={note}
          value={props.value}
          onInput={({ currentTarget }) => props.onChange(currentTarget.value)}
        />
      </label>
      <p id={note} className={props.value.trim() === "" ? "quiet small" : "notice is-warning"}>
        {t(props.isOnAmendment ? "opening.yesAdopts.amendment" : "opening.yesAdopts.text")}
      </p>
    </>
  );
}

function titleOf(mode: BallotMode, amendment: Amendment | undefined): string {
  if (mode === "CONSENSUS") return t("opening.consensusTitle");
  return amendment ? t("opening.amendmentTitle", { number: numberOf(amendment) }) : t("opening.textTitle");
}
