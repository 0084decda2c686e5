import { useEffect, useRef, useState } from "react";
import { DelegateAcceptAmendmentDocument } from "../../api/generated/delegate.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { changeOf } from "../../parts/text/change-of.js";
import { AmendmentWords } from "../../features/translation/amendment-words.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { t } from "../../messages/messages.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { Dialogs } from "../../parts/forms/dialog.js";
import { EnteredByStaff } from "../../features/amendments/entered-by-staff.js";
import type { Text } from "../../features/delegation/text-query.js";
import { maySpeakForDelegation, type Viewer } from "../../features/delegation/viewer.js";
import { AmendmentButtons } from "../../features/corrections/buttons.js";
import { ProposalsOfText } from "../../features/amendments/waiting-proposals.js";
import { Problem } from "../../parts/problem.js";

type Amendment = Text["amendments"][number];

interface AmendmentsProps {
  readonly text: Text;
  readonly viewer: Viewer;
  /** The amendment that the user has just proposed. The page scrolls to it and says so. */
  readonly proposedId: string | null;
}

/** Amendments in voting order, then those that are settled. */
export function Amendments({ text, viewer, proposedId }: AmendmentsProps) {
  const list = useRef<HTMLUListElement>(null);
  const hasArrived = text.amendments.some(({ id }) => id === proposedId);
  useEffect(() => {
    if (hasArrived) list.current?.querySelector(`#change-${proposedId}`)?.scrollIntoView({ block: "center" });
  }, [hasArrived, proposedId]);
  const rank = new Map(text.votingOrder.map((one) => [one.amendment.id, one.rank]));
  const rankOf = ({ id }: Amendment): number => rank.get(id) ?? Number.MAX_SAFE_INTEGER;
  // A replaced amendment is left out, because it has the wrong words or names the wrong delegation.
  const amendments = text.amendments.filter(({ replacement }) => !replacement).sort((a, b) => rankOf(a) - rankOf(b));
  return (
    <section className="panel stack" aria-labelledby="amendments">
      <h2 id="amendments">{t("delegate.amendments.title")}</h2>
      {text.waitingProposals.length > 0 && <ProposalsOfText viewer={viewer} text={text} proposedId={proposedId} />}
      {amendments.length === 0 && <p className="quiet">{t("delegate.amendments.none")}</p>}
      <Dialogs>
        <ul className="stack" ref={list}>
          {amendments.map((one) => (
            <li key={one.id} className="amendment" id={`change-${one.id}`}>
              <p>
                <strong>
                  <bdi>{nameOf(one.proposedBy)}</bdi>
                </strong>{" "}
                {changeOf(one)}
              </p>
              <p className="small quiet">
                <bdi dir="ltr">{numberOf(one)}</bdi> · {enumLabel("amendmentState", one.state)}
                {rank.has(one.id) && <> · {t("delegate.amendments.rank", { rank: rank.get(one.id)! })}</>}
              </p>
              <AmendmentWords amendment={one} lang={text.currentVersion.originalLocale.toLowerCase()} />
              {one.id === proposedId && one.state === "PROPOSED" && (
                <p className="notice is-good" role="status">
                  {t("delegate.amendments.sent")}
                </p>
              )}
              <EnteredByStaff amendment={one} viewer={viewer} />
              <Actions amendment={one} text={text} viewer={viewer} />
            </li>
          ))}
        </ul>
      </Dialogs>
    </section>
  );
}

interface ActionsProps {
  readonly amendment: Amendment;
  readonly text: Text;
  readonly viewer: Viewer;
}

/**
 * The sponsors of the text can accept an amendment without a vote, and so can the proposer of an amendment that it amends.
 * That cannot be undone, so the page asks first. The delegation can correct or withdraw its own.
 */
function Actions({ amendment, text, viewer }: ActionsProps) {
  const accept = useAction(DelegateAcceptAmendmentDocument);
  // The words as they were when the page asked, so that the user confirms no others.
  const [seen, ask] = useState<{ readonly wordingHash: string; readonly expectedVersion: number } | null>(null);
  const confirm = async (): Promise<void> => {
    const outcome = await accept.run({ input: { amendmentId: amendment.id, ...seen } });
    if (outcome?.kind === "refused") ask(null);
  };
  const { id } = viewer.delegation;
  const { state, parent, acceptances, proposedBy } = amendment;
  if (state !== "PROPOSED" && state !== "IN_ORDER") return null;
  const hasAccepted = acceptances.some(({ delegation }) => delegation.id === id);
  const isAsked = parent
    ? parent.proposedBy.id === id
    : !text.isChairsText && text.sponsors.some(({ delegation }) => delegation.id === id);
  const mayAct = maySpeakForDelegation(viewer);
  if (seen && !hasAccepted)
    return (
      <Confirmation
        label={t("delegate.amendments.accept")}
        action={accept}
        onCancel={() => ask(null)}
        onConfirm={() => void confirm()}
      >
        {t("delegate.amendments.sure", { symbol: numberOf(amendment) })}
      </Confirmation>
    );
  const mayAccept = mayAct && isAsked && !hasAccepted;
  return (
    <>
      {hasAccepted && <p className="small quiet">{t("delegate.amendments.accepted")}</p>}
      <Problem message={accept.problem} />
      {mayAccept && (
        <button
          type="button"
          className="button is-small"
          disabled={state === "PROPOSED"}
          onClick={() => ask({ wordingHash: amendment.wordingHash, expectedVersion: text.currentVersion.number })}
        >
          {t("delegate.amendments.accept")}
        </button>
      )}
      {mayAccept && state === "PROPOSED" && <p className="small quiet">{t("delegate.amendments.acceptLater")}</p>}
      {mayAct && proposedBy.id === id && <AmendmentButtons amendment={amendment} textId={text.id} />}
    </>
  );
}
