import { Suspense, useEffect } from "react";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf } from "../../../parts/names.js";
import { CheckInButton } from "../../delegation/check-in-button.js";
import { useMarkIdeasRead } from "../../unread/use-mark-read.js";
import { NewText } from "../../writing/lazy-writing.js";
import { useView, type View } from "../../delegation/place.js";
import { type Item, mustCheckInFirst, type Viewer } from "../../delegation/viewer.js";
import type { Topic } from "../state/breakout-state.js";
import { titleOf } from "../../../parts/round-table/topic-title.js";
import { TranslationScope } from "../../translation/scope.js";
import { DraftButton } from "./draft-button.js";
import type { RegionWork } from "../state/participant.js";
import { Participation } from "./participation.js";
import { useBreakout } from "../state/use-breakout.js";
import { DiscussionDownloads } from "../../files/discussion-downloads.js";
import { useNoticeFeed } from "../../notices/notice-feed.js";
import { rowsOf } from "../../notices/notice-list.js";

interface PhoneProps {
  readonly viewer: Viewer;
  readonly item: Item;
  readonly maySpeak: boolean;
  readonly isSittingOver: boolean;
  /** Whether it has the whole width of a laptop. */
  readonly isWide?: boolean;
  readonly region?: RegionWork | undefined;
  /** Called with the id of a text that the user has written. */
  readonly onSent: (textId: string) => void;
  /** Returns to the agenda, if the breakout was opened from there. */
  readonly onClose?: () => void;
}

/** The breakout on the delegate page. */
export function PhoneBreakout(props: PhoneProps) {
  const { viewer, item, maySpeak, isSittingOver, isWide = false, region, onSent, onClose } = props;
  const { roundTable, delegation } = viewer;
  const { breakout, error, reload, change, sendAnswer, checkAnswer } = useBreakout(item, delegation.id);
  useEnteredPriorities(checkAnswer);
  useMarkIdeasRead(item.id, breakout?.ideas);
  const drafting = useView(`topic ${item.id}`);
  if (drafting.value) return <TextForm view={drafting} viewer={viewer} item={item} onSent={onSent} />;
  const isItemOver = isSittingOver || item.state === "CLOSED" || item.state === "DEFERRED";
  const isOpen = !isItemOver && breakout?.isOpen === true;
  const draftButton = (topic: Topic | null) => (
    <DraftButton
      breakout={breakout!}
      topic={topic}
      hasText={region?.hasText ?? false}
      onPress={() => drafting.open(JSON.stringify(draftedFrom(topic)))}
    />
  );
  return (
    <>
      {onClose && (
        <button type="button" className="button is-plain is-small breakout-back" autoFocus onClick={onClose}>
          <Icon name="back" /> {t("delegate.tab.agenda")}
        </button>
      )}
      {breakout && isOpen && mustCheckInFirst(viewer, breakout.hidesNames) ? (
        <>
          <p className="notice">{t("delegate.seat.first")}</p>
          {onClose && <CheckInButton roundTableId={roundTable.id} isMain />}
        </>
      ) : breakout ? (
        <TranslationScope of={{ agendaItemId: item.id }}>
          <Participation
            participant={{
              breakout,
              change,
              sendAnswer,
              region,
              item,
              seats: roundTable.seats,
              name: nameOf(delegation),
              mayPost: isOpen && delegation.kind === "MEMBER",
              mayRank: isOpen && maySpeak,
              isCountedElsewhere: breakout.ranking?.countedElsewhereIds.includes(delegation.id) ?? false,
            }}
            isWide={isWide}
            report={breakout.ideas.size > 0 && <DiscussionDownloads kind="BREAKOUT_REPORT" id={breakout.id} />}
            actionFor={maySpeak && !isItemOver ? draftButton : undefined}
          />
        </TranslationScope>
      ) : (
        <Loading error={error} retry={reload} />
      )}
    </>
  );
}

/** The topic from which the user drafts a text, and the private draft once it is saved. */
interface DraftedTopic {
  /** Null for a text on no topic. */
  readonly id: string | null;
  readonly title: string;
  readonly draftId?: string;
}

/** The words of an idea are no title: an idea can be erased, and a text that was voted on cannot. */
const draftedFrom = (topic: Topic | null): DraftedTopic => ({
  id: topic?.id ?? null,
  title: topic && !topic.ideaId ? titleOf(topic) : "",
});

function TextForm({ view, viewer, item, onSent }: Pick<PhoneProps, "viewer" | "item" | "onSent"> & { view: View }) {
  const source = JSON.parse(view.value!) as DraftedTopic;
  return (
    <Suspense fallback={<p>{t("page.loading")}</p>}>
      <NewText
        roundTable={viewer.roundTable}
        item={item}
        {...(source.id && { topic: { id: source.id, title: source.title } })}
        draftId={source.draftId}
        onSaved={(draftId) => view.replace(JSON.stringify({ ...source, draftId }))}
        onClose={view.close}
        onSent={onSent}
      />
    </Suspense>
  );
}

/** With hidden names, only its notice tells the delegation that staff have entered priorities, or have taken them back. */
function useEnteredPriorities(onChange: () => void): void {
  const [notices] = useNoticeFeed();
  const newestId = rowsOf(notices).find(({ spokenEntry }) => spokenEntry?.kind === "PRIORITIES")?.id;
  useEffect(() => {
    if (newestId) onChange();
  }, [newestId, onChange]);
}
