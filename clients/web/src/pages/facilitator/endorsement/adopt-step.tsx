import { useState } from "react";
import type { Row } from "../../../features/chair/endorsement.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { endBallot, inTurn } from "../../../features/chair/several-ballots.js";
import { useUndo } from "../../../features/chair/undo.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { TwinNote } from "../../../features/twins/twin-note.js";
import { t } from "../../../messages/messages.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { noQuorumSentence } from "../../../parts/round-table/quorum.js";
import { useBallot } from "../ballot/ballot-panel.js";
import { WithoutVote } from "../ballot/close-vote-dialog.js";
import { pendingReadIns } from "../ballot/read-ins.js";

/** Closes the ballots of these texts and declares all. If none is open any more, nothing needs a confirmation. */
export function AdoptStep({ rows }: { readonly rows: readonly Row[] }) {
  const { quorum } = useRoundTable().roundTable;
  const ask = useOpening()(AdoptDialog, { ballotIds: rows.map(({ ballot }) => ballot!.id) });
  const { report } = useUndo();
  const end = useEnding();
  const announce = async (): Promise<void> => {
    const text = await end(rows);
    if (text) report({ text, undo: null, isRefusal: true });
  };
  const { presentCount: present, baseCount: base, requiredCount: required } = quorum;
  const note = (
    <p className={quorum.isMet ? "quiet" : "obstacle"}>
      {t(quorum.isMet ? "hall.quorumMet" : "hall.quorumNotMet", { present, base, required })}
    </p>
  );
  if (!rows.some(isOpen)) return <NextButton label={t("steps.announce")} onPress={announce} />;
  return <NextButton label={`${labelOf(rows)} …`} note={note} onPress={ask} />;
}

const isOpen = ({ ballot }: Row): boolean => ballot!.state !== "CLOSED";

function labelOf(rows: readonly Row[]): string {
  const open = rows.filter(isOpen);
  if (open.length === 0) return t("steps.announce");
  const isConsensus = open.every(({ ballot }) => ballot!.mode === "CONSENSUS");
  return t(isConsensus ? "endorse.adopt" : "endorse.close", { count: open.length });
}

/** Returns a function that ends the ballots, and resolves to why it could not end all; null if it has. */
function useEnding(): (rows: readonly Row[]) => Promise<string | null> {
  const send = useSend();
  return async (rows) => {
    const outcome = await inTurn(rows, ({ ballot }) => endBallot(send, ballot!));
    return outcome.kind === "done" ? null : outcome.message;
  };
}

/** Names what will be decided. It acts only on the ballots that ran when it opened, and follows their objections. */
function AdoptDialog({ ballotIds, onClose }: Closable & { readonly ballotIds: readonly string[] }) {
  const { rows: all } = useProgress().list;
  const { quorum } = useRoundTable().roundTable;
  const current = all.filter(({ standing, ballot }) => standing === "running" && ballotIds.includes(ballot!.id));
  const [sent, setSent] = useState<readonly Row[] | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const end = useEnding();
  const rows = sent ?? current;
  const confirm = async (): Promise<void> => {
    setSent(rows);
    setProblem(null);
    const failure = await end(rows);
    setSent(null);
    setProblem(failure);
    if (!failure) onClose();
  };
  const actions = (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t(rows.some(isOpen) ? "close.keepOpen" : "page.close")}
      </button>
      <button
        type="button"
        className="button is-main"
        disabled={sent !== null || rows.length === 0}
        onClick={() => void confirm()}
      >
        {labelOf(rows)}
      </button>
    </>
  );
  return (
    <Dialog title={labelOf(rows)} onClose={onClose} actions={actions}>
      <ul className="adopted-texts">
        {rows.map((row) => (
          <Entry key={row.id} row={row} />
        ))}
      </ul>
      {!quorum.isMet && <p className="notice is-warning">{noQuorumSentence(quorum)}</p>}
      <p className="small quiet">{t("endorse.forGood")}</p>
      <Problem message={problem} />
    </Dialog>
  );
}

function Entry({ row }: { readonly row: Row }) {
  const ballot = useBallot(row.ballot!.id);
  const unconfirmed = ballot ? pendingReadIns(ballot).length : 0;
  return (
    <li>
      <strong dir="auto">{row.title}</strong>
      {ballot?.objections.length ? <p className="quiet">{t("endorse.staysOut")}</p> : <TwinNote textId={row.id} />}
      {ballot?.mode === "RECORDED" && !ballot.closedAt && <WithoutVote ballot={ballot} />}
      {unconfirmed > 0 && <p className="notice is-warning">{t("close.unconfirmed", { count: unconfirmed })}</p>}
    </li>
  );
}
