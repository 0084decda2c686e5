import "./waiting-proposals.css";
import { useEffect, useRef, useState } from "react";
import {
  DeclineWaitingProposalDocument,
  ProposalsOfTextDocument,
  TranslatorsOfRoundTableDocument,
  WithdrawOwnProposalDocument,
} from "../../api/generated/proposals.js";
import type { ProposalFieldsFragment as Proposal } from "../../api/generated/types.js";
import { language, locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useFeed } from "../../parts/app-context.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { nameOf } from "../../parts/names.js";
import { ReasonDialog } from "../../parts/forms/reason-dialog.js";
import { pathIn } from "../../parts/routes.js";
import { Pieces } from "../../parts/text/pieces.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { useIsTranslated } from "../translation/is-translated.js";
import { ofType } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";

interface NumberedText {
  readonly id: string;
  readonly currentVersion: {
    readonly paragraphs: readonly { readonly paragraphId: string; readonly number: string | null }[];
  };
}

interface WaitingProposalsProps {
  readonly proposals: readonly Proposal[];
  /** Null for the staff, who can word and decline them. */
  readonly viewer: Viewer | null;
  /** With these, a list that stands at no paragraph names the place of each proposal. */
  readonly textId?: string;
  readonly paragraphs?: NumberedText["currentVersion"]["paragraphs"];
  /** The one that the user has just sent. The page scrolls to it. */
  readonly proposedId?: string | null;
}

/** Changes that wait for their wording. They are no amendments yet, so they have no positions. */
export function WaitingProposals({
  proposals,
  viewer,
  textId,
  paragraphs = [],
  proposedId = null,
}: WaitingProposalsProps) {
  const list = useRef<HTMLDivElement>(null);
  const isTranslated = useIsTranslated();
  const hasArrived = proposals.some(({ id }) => id === proposedId);
  useEffect(() => list.current?.querySelector("[data-new]")?.scrollIntoView({ block: "center" }), [hasArrived]);
  if (proposals.length === 0) return null;
  const ownId = viewer && maySpeakForDelegation(viewer) ? viewer.delegation.id : null;
  return (
    <div className="waiting-proposals" ref={list}>
      {proposals.map((proposal) => {
        const isOwn = proposal.proposedBy.id === ownId;
        const values = { name: nameOf(proposal.proposedBy), language: t(`language.${proposal.locale}`) };
        return (
          <div key={proposal.id} className="waiting-proposal" data-new={proposal.id === proposedId || undefined}>
            <p className="small">
              <b>{t(isTranslated ? "proposals.waits" : "proposals.waits.byChair", values)}</b>{" "}
              {placeOf(proposal, textId, paragraphs)}
            </p>
            {/* The words of others would push the positions off a phone, and most cannot read them. */}
            {(isOwn || !viewer || proposal.locale.toLowerCase() === language()) && (
              <p dir="auto" lang={proposal.locale.toLowerCase()}>
                <Pieces pieces={proposal.pieces} />
              </p>
            )}
            {isOwn && <Withdraw proposalId={proposal.id} />}
            {!viewer && <StaffButtons proposalId={proposal.id} />}
          </div>
        );
      })}
      {!viewer && <NoTranslator />}
    </div>
  );
}

/** All that wait, on a page that does not follow the live text. */
export function ProposalsOfText({
  text,
  ...props
}: Pick<WaitingProposalsProps, "viewer" | "proposedId"> & { readonly text: NumberedText }) {
  const { id, currentVersion } = text;
  const options = { changedBy: ofType(/^Proposal/), spread: props.viewer ? LONG_SPREAD : 0 };
  const { data } = useRoundTableQuery(ProposalsOfTextDocument, { id, locale: locale() }, options);
  const proposals = data?.recommendation?.waitingProposals ?? [];
  return <WaitingProposals {...props} proposals={proposals} textId={id} paragraphs={currentVersion.paragraphs} />;
}

function placeOf(
  { paragraphId, afterParagraphId }: Proposal,
  textId: string | undefined,
  paragraphs: NumberedText["currentVersion"]["paragraphs"],
): string {
  if (paragraphId === textId) return t("proposals.place.title");
  const kind = paragraphId === null ? "ADD" : "REPLACE";
  const id = paragraphId ?? afterParagraphId;
  const number = paragraphs.find((one) => one.paragraphId === id)?.number;
  if (number) return t(`proposals.place.${kind}.at`, { number });
  return kind === "ADD" ? t("proposals.place.ADD") : "";
}

function Withdraw({ proposalId }: { readonly proposalId: string }) {
  const withdraw = useAction(WithdrawOwnProposalDocument);
  const [isAsking, ask] = useState(false);
  const isTranslated = useIsTranslated();
  if (isAsking)
    return (
      <Confirmation
        label={t("proposals.withdraw")}
        action={withdraw}
        onCancel={() => ask(false)}
        onConfirm={() => void withdraw.run({ input: { proposalId } })}
      >
        {t("proposals.withdraw.sure")}
      </Confirmation>
    );
  return (
    <p className="small quiet">
      {t(isTranslated ? "proposals.own" : "proposals.own.byChair")}{" "}
      <button type="button" className="button is-small" onClick={() => ask(true)}>
        {t("proposals.withdraw")}
      </button>
    </p>
  );
}

function StaffButtons({ proposalId }: { readonly proposalId: string }) {
  const openDialog = useDialogs();
  const decline = (): void => openDialog((close) => <DeclineDialog proposalId={proposalId} onClose={close} />);
  return (
    <p className="row-of-buttons">
      <DeskLink className="button is-small" />
      <button type="button" className="button is-small is-plain" onClick={decline}>
        {t("proposals.decline")} …
      </button>
    </p>
  );
}

/** The desk opens beside the sitting, which the chair must not leave. */
function DeskLink({ className }: { readonly className?: string }) {
  const href = pathIn(language(), `/desk/${useFeed().roundTableId}`);
  return (
    <a className={className} href={href} target="translation-desk">
      {t("proposals.toDesk")}
    </a>
  );
}

function DeclineDialog({ proposalId, onClose }: { readonly proposalId: string; readonly onClose: () => void }) {
  const decline = useAction(DeclineWaitingProposalDocument);
  return (
    <ReasonDialog
      draft={`decline ${proposalId}`}
      title={t("proposals.decline.title")}
      explanation={t("proposals.decline.explanation")}
      action={t("proposals.decline")}
      problem={decline.problem}
      isOptional
      onClose={onClose}
      onConfirm={async (reason) =>
        (await decline.run({ input: { proposalId, reason: reason || null } }))?.kind === "done"
      }
    />
  );
}

function NoTranslator() {
  const { data } = useRoundTableQuery(TranslatorsOfRoundTableDocument, { id: useFeed().roundTableId });
  return data?.roundTable?.translators?.length === 0 && <p className="small">{t("proposals.noTranslator")}</p>;
}
