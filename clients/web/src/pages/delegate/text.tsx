import { Fragment, Suspense, useState } from "react";
import { Link } from "wouter";
import { useBallot } from "../../features/delegation/ballot-query.js";
import { useView } from "../../features/delegation/place.js";
import { useText, type Text } from "../../features/delegation/text-query.js";
import { Marks } from "../../features/translation/marks.js";
import { enumLabel } from "../../parts/forms/action.js";
import { Discussion } from "../../features/comments/discussion.js";
import { Commented, ParagraphComments, Words } from "../../features/comments/paragraph-comments.js";
import { TextComments } from "../../features/comments/text-comments.js";
import { CopyButton } from "../../parts/forms/copy-button.js";
import { linkToText } from "../../parts/routes.js";
import { nameOf } from "../../parts/names.js";
import { News } from "../../features/comments/news.js";
import { Corrected } from "../../parts/text/corrected.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import { TranslationLabel } from "../../features/translation/label.js";
import { ChangedSince, OutdatedTitleOf } from "../../features/translation/outdated.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { AmendInWord } from "../../features/amend-in-word/amend-in-word.js";
import { Amendments } from "./amendments.js";
import { Changes } from "./changes.js";
import { EnteredText, RevisedText } from "../../features/writing/lazy-writing.js";
import { TextActions } from "./text-actions.js";
import { isTakingVotes, maySpeakForDelegation, type Viewer, votedTexts } from "../../features/delegation/viewer.js";
import { TextCorrigenda } from "../../features/corrigenda/text-corrigenda.js";
import { DraftingGroups } from "../../features/drafting-group/groups.js";
import { AmendmentForm } from "../../features/amendments/lazy-amendment-form.js";

interface TextPanelProps {
  readonly id: string;
  readonly viewer: Viewer;
  /** Called with the id when the user begins an amendment or a revision, so that the page stays with this text. */
  readonly onEdit: (id: string) => void;
}

/** A text in the current language, with its changes, amendments and comments. */
export function TextPanel({ id, viewer, onEdit }: TextPanelProps) {
  const amending = useView(`amendment ${id}`);
  const revising = useView(`revision ${id}`);
  const [proposed, setProposed] = useState<string | null>(null);
  const { data, error, refetch, isCurrent } = useText(id);
  const text = data?.recommendation;
  const isOld = useDiffersFromVote(text, viewer) && !isCurrent;
  if (!text)
    return (
      <div className="panel">
        {data && !error ? <p>{t("refusal.NOT_FOUND")}</p> : <Loading error={error} retry={refetch} />}
      </div>
    );
  // What the user has typed is stored, and returns with the form.
  if (amending.value && !isOld)
    return (
      <AmendmentForm
        text={text}
        paragraphId={amending.value}
        onClose={(amendmentId) => {
          amending.close();
          setProposed(amendmentId);
        }}
      />
    );
  if (revising.value && !isOld)
    return (
      <Suspense fallback={<p>{t("page.loading")}</p>}>
        <RevisedText text={text} onClose={revising.close} />
      </Suspense>
    );
  const lastBallot = text.ballots.findLast(({ state, isAgreement }) => state === "DECLARED" && !isAgreement);
  const isOpen = text.state === "PROPOSED" || text.state === "UNDER_CONSIDERATION";
  const isVoting = text.ballots.some(isTakingVotes);
  const mayPropose = isOpen && !isVoting && maySpeakForDelegation(viewer) && viewer.roundTable.state === "OPEN";
  const user = { participationId: viewer.participationId, delegationId: viewer.delegation.id, isStaff: false };
  const amend = (paragraphId: string): void => {
    onEdit(id);
    amending.open(paragraphId);
    scrollTo(0, 0);
  };
  const revise = (): void => {
    onEdit(id);
    revising.open(id);
    scrollTo(0, 0);
  };
  return (
    <Discussion textId={id} version={text.currentVersion} roundTable={viewer.roundTable} user={user}>
      {isOld && <AwaitedWords />}
      <News amendments={text.amendments} delegationId={viewer.delegation.id} />
      <article className="panel stack" aria-labelledby="text-title" hidden={isOld}>
        <h2 id="text-title" dir="auto">
          {text.title}
        </h2>
        <OutdatedTitleOf version={text.currentVersion} />
        <Corrected text={text} paragraphId={null} />
        <p className="quiet">
          <bdi dir="ltr">{text.symbol}</bdi> · {enumLabel("textState", text.state)} ·{" "}
          {t("delegate.text.version", { number: text.currentVersion.number })} ·{" "}
          {text.isChairsText ? t("delegate.text.chairs") : t("delegate.text.by", { name: nameOf(text.proposedBy) })}
        </p>
        {text.enteredFor && (
          <Suspense>
            <EnteredText text={text} delegationId={maySpeakForDelegation(viewer) ? viewer.delegation.id : null} />
          </Suspense>
        )}
        {text.corrigenda.length + text.originCorrigenda.length > 0 && <TextCorrigenda textId={id} />}
        <DraftingGroups text={text} mayPreside={false} />
        <Paragraphs of={text} amend={mayPropose ? amend : null} />
        <TextActions text={text} viewer={viewer} onRevise={revise} />
        <p className="row-of-buttons">
          {mayPropose && <AmendInWord textId={id} onOpen={onEdit} />}
          {lastBallot && !isVoting && (
            <Link className="button is-small" href={`/ballot/${lastBallot.id}`}>
              {t("sheet.link")}
            </Link>
          )}
          <CopyButton text={linkToText(viewer.roundTable.id, text.id)} label={t("page.copyLink")} />
        </p>
      </article>
      {!isOld && <Changes text={text} />}
      {!isOld && <Amendments text={text} viewer={viewer} proposedId={proposed} />}
      <TextComments className="panel" />
    </Discussion>
  );
}

const AwaitedWords = () => (
  <p className="panel" role="status">
    {t("delegate.text.awaited")}
  </p>
);

/** Returns whether an open ballot is on another version of the text, or on other words of an amendment, than the page has. */
function useDiffersFromVote(text: Text | null | undefined, { roundTable }: Viewer): boolean {
  const voted = votedTexts(roundTable).find(({ id }) => id === text?.id);
  const { ballot } = useBallot(voted?.ballots.findLast(isTakingVotes)?.id);
  if (!ballot || !text) return false;
  const shown = text.amendments.find(({ id }) => id === ballot.amendment?.id);
  return (
    ballot.version !== text.currentVersion.number ||
    JSON.stringify(shown?.pieces) !== JSON.stringify(ballot.amendment?.pieces)
  );
}

/**
 * The paragraphs in the current language. An outdated translation is shown with what has changed in the original since.
 * Missing translations are replaced by the original, with a note.
 */
function Paragraphs({
  of,
  amend,
}: {
  readonly of: Text;
  /** Begins an amendment to a paragraph, or with the id of the text to its title. Null if the user cannot propose one. */
  readonly amend: ((paragraphId: string) => void) | null;
}) {
  const { id: textId, currentVersion: version } = of;
  const [isChoosing, setChoosing] = useState(false);
  const [wantsOriginal, setOriginal] = useState(false);
  const own = version.languages.find((one) => one.locale === locale());
  const isOriginal = version.originalLocale === locale();
  const originals = new Map(version.original.map((one) => [one.paragraphId, one]));
  const outdated = new Map(own?.outdated.concat(own.keptAfterCorrection).map((one) => [one.paragraphId, one]));
  const isAbsent = version.paragraphs.every(({ paragraphId, text }) => text === null && !outdated.has(paragraphId));
  const state = own?.conformity
    ? enumLabel("conformity", own.conformity)
    : t(isAbsent ? "conformity.none" : "conformity.missing");
  return (
    <>
      <p className="text-language">
        <span className="state-mark" data-conformity={own?.conformity ?? "MISSING"}>
          {enumLabel("language", locale())}: {state}
        </span>
        {!isOriginal && !isAbsent && (
          <button type="button" className="button is-small" onClick={() => setOriginal(!wantsOriginal)}>
            {wantsOriginal
              ? t("delegate.text.inMine")
              : t("delegate.text.original", { language: enumLabel("language", version.originalLocale) })}
          </button>
        )}
      </p>
      {own && !wantsOriginal && <Marks marks={own.marks} className="small quiet" />}
      {!own?.conformity && (
        <p className="notice is-warning">{t(isAbsent ? "delegate.text.absent" : "delegate.text.incomplete")}</p>
      )}
      {amend && isChoosing && <Choose label={t("delegate.propose.title")} onClick={() => amend(textId)} />}
      <Commented className="paragraphs">
        {(isBeside) =>
          version.paragraphs.map(({ paragraphId, kind, level, label, number, text }) => {
            const former = wantsOriginal ? undefined : outdated.get(paragraphId);
            const shown = wantsOriginal ? null : (text ?? former?.text ?? null);
            const original = originals.get(paragraphId);
            const lang = (shown === null ? version.originalLocale : locale()).toLowerCase();
            return (
              <Fragment key={paragraphId}>
                <div data-kind={kind}>
                  <ParagraphLine level={level} label={shown === null ? (original?.label ?? null) : label} lang={lang}>
                    <Words paragraphId={paragraphId} text={shown ?? original?.text ?? ""} />
                  </ParagraphLine>
                  {(former || (shown === null && !wantsOriginal && !isAbsent)) && (
                    <TranslationLabel state={former ? "outdated" : "waiting"} from={version.originalLocale} />
                  )}
                  {former && <ChangedSince outdated={former} from={version.originalLocale} />}
                  <Corrected text={of} paragraphId={paragraphId} />
                  {amend && isChoosing && (
                    <Choose label={t("delegate.propose.choose")} onClick={() => amend(paragraphId)} />
                  )}
                </div>
                <ParagraphComments
                  paragraphId={paragraphId}
                  number={number}
                  isPreambular={kind === "PREAMBULAR"}
                  isBeside={isBeside}
                />
              </Fragment>
            );
          })
        }
      </Commented>
      {amend && !isChoosing && (
        <button type="button" className="button is-wide" onClick={() => setChoosing(true)}>
          {t("delegate.propose.begin")}
        </button>
      )}
    </>
  );
}

function Choose({ label, onClick }: { readonly label: string; readonly onClick: () => void }) {
  return (
    <button type="button" className="button is-small" onClick={onClick}>
      {label}
    </button>
  );
}
