import { type FormEvent, useState } from "react";
import type { BallotMode } from "../../../api/generated/types.js";
import { ProposalsOfText } from "../../../features/amendments/waiting-proposals.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { numberOf } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { CredentialsWarning, LengthWarning } from "../../../features/limits/warnings.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { Unreadable } from "../../../features/translation/unreadable.js";
import { TwinNote } from "../../../features/twins/twin-note.js";
import { t } from "../../../messages/messages.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { References } from "../amendments/references.js";
import { BallotRules, BallotSettings } from "./ballot-settings.js";
import { useCurrentText, useIsRefused } from "./ballot-terms.js";
import { useChangedMeanwhile } from "./changed-meanwhile.js";
import { NobodyMayVoteDialog, useNobodyMayVote } from "./nobody-may-vote-dialog.js";
import { useNewBallot } from "./use-new-ballot.js";

interface OpenBallotDialogProps {
  /** The text when the dialog was opened. */
  readonly text: TextDetails;
  readonly amendmentId: string | null;
  /** How the delegations decide. By default as the rules prescribe. */
  readonly mode?: BallotMode;
  readonly onClose: () => void;
}

/** Asks before a ballot opens, with what the chair should know. A vote on an amendment also rules that it is admissible. */
export function OpenBallotDialog({ text, amendmentId, mode: firstMode, onClose }: OpenBallotDialogProps) {
  const ballot = useNewBallot({ text, amendmentId }, firstMode);
  const { mode, previous, areKnown, question } = ballot.terms;
  const { quorum, seats } = useRoundTable().roundTable;
  const isRefused = useIsRefused(mode);
  const [isChanging, change] = useState(question.text !== "");
  if (isRefused && !isChanging) change(true);
  const amendment = text.amendments.find(({ id }) => id === amendmentId);
  const { notice, seenVersion } = useChangedMeanwhile(text);
  if (useNobodyMayVote()) return <NobodyMayVoteDialog onClose={onClose} />;
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (await ballot.open(seenVersion)) onClose();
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
          <button
            type="submit"
            form="opening"
            className="button is-main"
            disabled={ballot.isBusy || !areKnown || isRefused}
          >
            {t(`opening.open.${mode}`)}
          </button>
        </>
      }
    >
      <form id="opening" className="form" onSubmit={(event) => void submit(event)}>
        {notice}
        <Subject text={text} amendmentId={amendmentId} />
        <Unreadable subjectIds={[amendmentId ?? text.id]} />
        <CredentialsWarning seats={seats.filter(({ isPresent }) => isPresent)} />
        {amendment && <LengthWarning paragraphs={text.currentVersion.original} amendment={amendment} />}
        {previous && <p className="notice">{t("opening.round", { round: previous.round + 1 })}</p>}
        {isChanging && <BallotSettings ballot={ballot} />}
        {isChanging || mode === "SECRET" || !quorum.isMet ? <BallotRules ballot={ballot} /> : <p>{ballot.summary}</p>}
        <Problem message={ballot.problem} />
      </form>
    </Dialog>
  );
}

/** What the vote is about, with the references that it affects. */
function Subject({ text, amendmentId }: Pick<OpenBallotDialogProps, "text" | "amendmentId">) {
  const current = useCurrentText(text);
  return (
    <>
      <div className="passage">
        {amendmentId ? <AmendedText text={text} amendmentId={amendmentId} /> : <p dir="auto">{text.title}</p>}
      </div>
      {!amendmentId && current.waitingProposals.length > 0 && <ProposalsOfText viewer={null} text={current} />}
      {!amendmentId && <TwinNote textId={text.id} />}
      <References text={current} amendmentId={amendmentId} />
    </>
  );
}

/** The paragraph as it would read, so that the chair can read it aloud. */
function AmendedText({ text: shown, amendmentId }: { readonly text: TextDetails; readonly amendmentId: string }) {
  const text = useCurrentText(shown);
  const amendment = text.amendments.find(({ id }) => id === amendmentId)!;
  return <AmendmentWords amendment={amendment} lang={text.currentVersion.originalLocale.toLowerCase()} />;
}

function titleOf(mode: BallotMode, amendment: Amendment | undefined): string {
  if (mode === "CONSENSUS") return t("opening.consensusTitle");
  return amendment ? t("opening.amendmentTitle", { number: numberOf(amendment) }) : t("opening.textTitle");
}
