import { use, useMemo } from "react";
import { ActionMenu } from "../../../features/chair/action-menu.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useText } from "../../../features/chair/text-query.js";
import type { Item } from "../../../features/chair/types.js";
import { Discussion } from "../../../features/comments/discussion.js";
import { progressOf } from "../../../features/drafting/brackets.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { commentedVersion } from "../../../features/drafting/commented-text.js";
import { wordingOf } from "../../../features/drafting/outline.js";
import { t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { mergedFrom } from "../../../parts/text/merge-difference.js";
import { useHeld } from "../../../parts/use-held.js";
import { BallotPanel } from "../ballot/ballot-panel.js";
import { CommentsInPanel } from "./comments-panel.js";
import { DeskFailureContext } from "./desk-provider.js";
import { DraftedText } from "./drafted-text.js";
import { useTextActions } from "./text-actions.js";
import { TextChoice } from "./text-choice.js";
import { TextPanel } from "./text-panel.js";

/** The text of the item. Its comments are in the side panel at every step, and its words in the middle if `isInView`. */
export function ShownText({ id, isInView }: { readonly id: string; readonly isInView: boolean }) {
  const { roundTable, draftedId } = useRoundTable();
  const { text, error, refetch } = useText(id);
  const live = use(DeskContext)?.outline.text;
  const failure = use(DeskFailureContext);
  const loaded = useMemo(() => (live ? commentedVersion(live) : text?.currentVersion), [live, text?.currentVersion]);
  const version = useHeld(loaded, () => !loaded);
  const own = roundTable.myAdmission.delegation;
  const user = {
    participationId: roundTable.conference.myParticipation?.id,
    delegationId: own?.kind === "MEMBER" ? own.id : undefined,
    isStaff: true,
  };
  const toConfirm = text?.ballots.filter(({ annulment }) => annulment?.mayConfirm) ?? [];
  return (
    <section className="text-panel" aria-label={t("stage.text")} hidden={!isInView}>
      {isInView && (
        <>
          {toConfirm.map((ballot) => (
            <BallotPanel key={ballot.id} id={ballot.id} />
          ))}
          <TextLead />
          {draftedId
            ? (!live || failure.error) && <Loading {...failure} />
            : !text && <Loading error={error} retry={refetch} />}
        </>
      )}
      {version && (
        <Discussion textId={id} version={version} roundTable={roundTable} user={user}>
          {isInView && (draftedId ? live && <DraftedText /> : text && <TextPanel text={text} />)}
          <CommentsInPanel />
        </Discussion>
      )}
    </section>
  );
}

function TextLead() {
  const { item, textId } = useRoundTable();
  const outline = use(DeskContext)?.outline;
  const origin = outline && mergedFrom(outline.text);
  const title = outline
    ? wordingOf(outline.text.negotiatingText.title)
    : item?.recommendations.find(({ id }) => id === textId)?.title;
  return (
    <header className="lead">
      <h1 id="text-title" dir="auto">
        {title}
      </h1>
      <ActionMenu subject={t("stage.text")} actions={useTextActions()} />
      {outline && !origin && outline.agreedCount > 0 && <span className="small quiet">{progressOf(outline)}</span>}
      <TextChoice />
      {origin && <p className="lead-note">{origin}</p>}
    </header>
  );
}

export function NoText({ item }: { readonly item: Item }) {
  const hasDraft = useRoundTable().drafts.some(({ agendaItemId }) => agendaItemId === item.id);
  return (
    <header className="lead">
      <h1 dir="auto">{item.title}</h1>
      <TextChoice />
      <p className="lead-note">{t(hasDraft ? "text.onlyDraft" : "text.none")}</p>
    </header>
  );
}
