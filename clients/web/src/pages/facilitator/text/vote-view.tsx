import { ActionMenu } from "../../../features/chair/action-menu.js";
import { afterObjection } from "../../../features/chair/disagreement.js";
import { amendmentsToDecide, lastBallotOnWhole } from "../../../features/chair/stage.js";
import { useText } from "../../../features/chair/text-query.js";
import { t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Paragraphs } from "../../../parts/text/paragraphs.js";
import { BallotPanel } from "../ballot/ballot-panel.js";
import { AfterTie } from "../ballot/disagreement.js";
import { useVoteActions } from "../ballot/vote-actions.js";
import { Change } from "./changes.js";
import { TextChoice } from "./text-choice.js";
import { TextHistory } from "./text-history.js";
import { Corrigenda } from "./text-panel.js";

/** The step "Vote" while no ballot is open: the result, or what will be voted on. */
export function VoteView({ id }: { readonly id: string }) {
  const { text, error, refetch } = useText(id);
  const menus = (
    <>
      <ActionMenu subject={t("stage.vote")} actions={useVoteActions()} />
      <TextChoice />
    </>
  );
  if (!text) return <Loading error={error} retry={refetch} />;
  const open = amendmentsToDecide(text);
  const last = open.length === 0 && afterObjection(text) !== "CHANGED" ? lastBallotOnWhole(text) : undefined;
  const toConfirm = text.ballots.filter((ballot) => ballot !== last && ballot.annulment?.mayConfirm);
  return (
    <div className="vote-view">
      <Corrigenda text={text} hidesOffer />
      {toConfirm.map((ballot) => (
        <BallotPanel key={ballot.id} id={ballot.id} />
      ))}
      {text.state === "FORWARDED" && <p className="notice is-good">{t("textState.FORWARDED")}</p>}
      <AfterTie text={text} />
      {last && <BallotPanel id={last.id} menu={menus} />}
      {!last && (
        <>
          <header className="lead">
            <h1 dir="auto">{text.title}</h1>
            {menus}
            {open.length > 0 && <p className="lead-note">{t("vote.changesFirst")}</p>}
          </header>
          {open.map((amendment, index) => (
            <Change key={amendment.id} text={text} amendment={amendment} isNext={index === 0} />
          ))}
          <div className="passage" dir="auto" lang={text.currentVersion.originalLocale.toLowerCase()}>
            <Paragraphs {...text.currentVersion} />
          </div>
        </>
      )}
      <TextHistory text={text} shownId={last?.id} />
    </div>
  );
}
