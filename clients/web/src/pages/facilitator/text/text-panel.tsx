import { Fragment, useState } from "react";
import { enumLabel } from "../../../parts/action.js";
import { Discussion } from "../../../features/comments/discussion.js";
import { TextComments } from "../../../features/comments/text-comments.js";
import { CopyButton } from "../../../parts/copy-button.js";
import { linkToText } from "../../../parts/routes.js";
import { nameOf } from "../../../parts/names.js";
import { News } from "../../../features/comments/news.js";
import { Corrected } from "../../../parts/text/corrected.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/loading.js";
import { BallotPanel } from "../ballot/ballot-panel.js";
import { Change } from "./changes.js";
import { MoveText } from "../move-text.js";
import { RemoveText } from "./remove-text-dialog.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { isOpen, numberOf, useText } from "../../../features/chair/text-query.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { Correct, Resolution } from "./resolution.js";
import { OutdatedTitleOf } from "../../../features/translation/outdated.js";
import { Versions } from "./versions.js";
import { StaffCorrigenda } from "../../../features/corrigenda/staff-corrigenda.js";
import { DraftingGroups } from "../../../features/drafting-group/groups.js";
import { References } from "../amendments/references.js";
import { ProposalsOfText } from "../../../features/amendments/waiting-proposals.js";

/** The chosen text with its amendments in their places. */
export function TextPanel({ id }: { readonly id: string }) {
  const { text, error, refetch } = useText(id);
  const { roundTable } = useRoundTable();
  if (!text)
    return (
      <section aria-label={t("text.title")}>
        <Loading error={error} retry={refetch} />
        {error && <RemoveText id={id} />}
      </section>
    );
  // A replaced amendment is left out, because it has the wrong words or names the wrong delegation.
  const settled = text.amendments.filter((one) => !isOpen(one) && !one.replacement);
  const toConfirm = text.ballots.filter(({ annulment }) => annulment?.mayConfirm);
  const lastBallot = text.ballots.findLast(
    ({ state, isAgreement }) => (state === "DECLARED" || state === "ANNULLED") && !isAgreement,
  );
  const earlier = text.ballots.filter(
    (one) => one.state === "DECLARED" && one !== lastBallot && !toConfirm.includes(one),
  );
  const own = roundTable.myAdmission.delegation;
  const user = {
    participationId: roundTable.conference.myParticipation?.id,
    delegationId: own?.kind === "MEMBER" ? own.id : undefined,
    isStaff: true,
  };
  return (
    <section className="text-panel" aria-labelledby="text-title">
      {toConfirm.map((ballot) => (
        <BallotPanel key={ballot.id} id={ballot.id} />
      ))}
      <Authors text={text} />
      <h1 id="text-title" dir="auto">
        {text.title}
      </h1>
      <OutdatedTitleOf version={text.currentVersion} />
      <Corrected text={text} paragraphId={null} />
      <Correct text={text} paragraphId={null} />
      {(/^(ADOPTED|ENDORSED|FORWARDED)$/.test(text.state) || text.originCorrigenda.length > 0) && (
        <StaffCorrigenda textId={id} conferenceId={roundTable.conference.id} />
      )}
      <DraftingGroups text={text} mayPreside={roundTable.myAdmission.mayPreside} />
      <Discussion textId={text.id} version={text.currentVersion} roundTable={roundTable} user={user}>
        <News amendments={text.amendments} />
        {text.waitingProposals.length > 0 && <ProposalsOfText viewer={null} text={text} />}
        <References text={text} />
        <Resolution text={text} />
        <TextComments className="stack" />
      </Discussion>
      <div className="text-more">
        {lastBallot && !toConfirm.includes(lastBallot) && (
          <details open={text.state === "ADOPTED" || text.state === "NOT_ADOPTED"}>
            <summary>{t("text.lastVote")}</summary>
            <BallotPanel id={lastBallot.id} />
          </details>
        )}
        {earlier.map(
          ({ id: ballotId, motion }) =>
            motion && <EarlierVote key={ballotId} id={ballotId} name={motion.ballot.localQuestion} />,
        )}
        {settled.length > 0 && (
          <details>
            <summary>{t("amendments.settled", { count: settled.length })}</summary>
            {settled.map((amendment) => {
              const ballot = earlier.findLast((one) => one.amendment?.id === amendment.id);
              return (
                <Fragment key={amendment.id}>
                  <Change text={text} amendment={amendment} />
                  {ballot && <EarlierVote id={ballot.id} name={t("text.itsVote", { symbol: numberOf(amendment) })} />}
                </Fragment>
              );
            })}
          </details>
        )}
        <Languages text={text} />
        <p>
          <CopyButton text={linkToText(roundTable.id, text.id)} label={t("page.copyLink")} />
        </p>
        <MoveText text={text} />
        <RemoveText id={id} />
        <Versions text={text} />
      </div>
    </section>
  );
}

const Authors = ({ text }: { readonly text: TextDetails }) => (
  <p className="above small">
    {originOf(text)}
    {text.enteredBy && <> · {t("text.enteredBy", { name: text.enteredBy })}</>}
    {text.disownedAt && <> · {t("text.disowned", { name: nameOf(text.enteredFor!) })}</>}
    {text.sponsors.length > 1 && (
      <> · {t("text.sponsors", { names: list(text.sponsors.map(({ delegation }) => nameOf(delegation))) })}</>
    )}
    {text.state !== "PROPOSED" && <> · {enumLabel("textState", text.state)}</>}
  </p>
);

/** A text of the plenary comes from the round tables that have adopted it, whoever proposed it there. */
function originOf({ origins, isChairsText, proposedBy }: TextDetails): string {
  if (origins.some(({ relation }) => relation === "MERGED")) return t("text.merged", { count: origins.length });
  if (origins[0]) return t("text.adoptedBy", { name: origins[0].bodyTitle });
  return isChairsText ? t("text.chairs") : t("text.proposedBy", { name: nameOf(proposedBy) });
}

/** The ballot that decided an amendment or a motion, where the chair can annul it. */
function EarlierVote({ id, name }: { readonly id: string; readonly name: string }) {
  const [isShown, show] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => show(currentTarget.open)}>
      <summary>{name}</summary>
      {isShown && <BallotPanel id={id} />}
    </details>
  );
}

/** Which translations of the text exist and are approved. */
function Languages({ text }: { readonly text: TextDetails }) {
  return (
    <ul className="text-languages" aria-label={t("text.languages")}>
      {text.currentVersion.languages.map(({ locale: one, conformity, missingParagraphs }) => (
        <li key={one} data-conformity={conformity ?? "missing"}>
          <span aria-hidden="true">{conformity === "ORIGINAL" || conformity === "CONFORMED" ? "✓" : "…"}</span>{" "}
          {conformityOf(
            enumLabel("language", one),
            t(`conformity.${conformity ?? "missing"}`),
            missingParagraphs.length,
          )}
        </li>
      ))}
    </ul>
  );
}

function conformityOf(name: string, conformity: string, count: number): string {
  if (count === 0) return t("text.conformity", { language: name, conformity });
  return t("text.conformityMissing", { language: name, conformity, missing: t("text.missing", { count }) });
}
