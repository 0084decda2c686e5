import "./participation.css";
import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { t } from "../../../messages/messages.js";
import { announce } from "../../../parts/announcer.js";
import { useIsWriting } from "../../../parts/forms/use-draft.js";
import { expectedAnswers, type Ranking, type Topic } from "../state/breakout-state.js";
import { currentRanking } from "../state/current-ranking.js";
import { ideaDraft } from "../state/draft-names.js";
import { GroupCard, IdeaGroups, IdeaTools, ShownCard, useOrder } from "./idea-board.js";
import { Stressed, useQuestion } from "./idea-parts.js";
import { LinkedIdea } from "./linked-idea.js";
import { NewIdea } from "./new-idea.js";
import type { Participant } from "../state/participant.js";
import { Priorities } from "./priorities.js";
import { RankingResult } from "./ranking-result.js";
import { attributesOf, InLine } from "../../translation/translated.js";
import { BreakoutTimer } from "./timer.js";
import { UnsentIdeas, UnsentTicks } from "./unsent.js";
import { useSteadyGroups } from "../state/use-steady-groups.js";

interface ParticipationProps {
  readonly participant: Participant;
  /** Whether it has the whole width of a laptop. */
  readonly isWide?: boolean;
  /** Downloads the report. It stands below the result, and below the ideas after the end. */
  readonly report?: ReactNode;
  /** What can be done with a topic of the result, and for null with the whole result. */
  readonly actionFor?: ((topic: Topic | null) => ReactNode) | undefined;
}

/** What the breakout asks of a delegation now: ideas, or priorities. After the ranking, its result. */
export function Participation({ participant, isWide = false, report, actionFor }: ParticipationProps) {
  const { breakout, mayPost, region } = participant;
  const heading = useId();
  const latest = currentRanking(breakout);
  const { showsIdeas, toggle, section } = useView(breakout.id, latest);
  const [order, setOrder] = useOrder(isWide);
  const steady = useSteadyGroups(section, breakout, order, isWide);
  const ranking = showsIdeas ? null : latest;
  const showsResult = ranking?.isOpen === false;
  if (showsResult && region?.texts) return region.texts;
  const toResult = region?.texts ? "inRegion.toTexts" : "breakout.toResult";
  const other = latest?.isOpen ? "breakout.toPriorities" : toResult;
  // A clock closes the ranking, and does not wait for an idea that is being typed.
  const isAsked =
    breakout.plannedStep === "PRIORITIES" && participant.mayRank && breakout.answer?.rankingId !== latest?.id;
  const toRanking = isAsked ? "button to-ranking is-main" : "button to-ranking";
  const switchView = latest && (
    <button type="button" className={showsIdeas ? toRanking : "button is-plain"} onClick={toggle}>
      {t(showsIdeas ? other : "breakout.toIdeas")}
    </button>
  );
  const hasSide = isWide && !ranking && steady.groups.length > 1;
  const shown = breakout.isOpen && <ShownCard participant={participant} shown={steady.shown} />;
  return (
    <section className={isWide ? "participation is-whole" : "participation"} aria-labelledby={heading} ref={section}>
      <div className="participation-main">
        <LinkedIdea participant={participant} />
        <UnsentIdeas participant={participant} />
        <Head id={heading} participant={participant} ranking={ranking} isWide={isWide} />
        {!isWide && shown}
        {ranking?.isOpen && (
          <Priorities participant={participant} ranking={ranking} key={ranking.id}>
            {switchView}
          </Priorities>
        )}
        {showsResult && <Result participant={participant} ranking={ranking} actionFor={actionFor} />}
        {!ranking?.isOpen && switchView}
        {!ranking && <IdeaTools steady={steady} section={section} order={order} setOrder={isWide ? null : setOrder} />}
        {!ranking && (
          <IdeaGroups participant={participant} groups={hasSide ? steady.groups.slice(0, -1) : steady.groups} />
        )}
        {!ranking?.isOpen && (ranking ?? !mayPost) && report}
        {showsResult && region?.foot}
      </div>
      {isWide && (
        <Side shownId={steady.shown?.id}>
          {shown}
          {hasSide && <GroupCard participant={participant} group={steady.groups.at(-1)!} />}
        </Side>
      )}
      {!ranking && mayPost && <NewIdea participant={participant} isWide={isWide} />}
    </section>
  );
}

interface HeadProps {
  readonly id: string;
  readonly participant: Participant;
  /** Null while the ideas are shown. */
  readonly ranking: Ranking | null;
  readonly isWide: boolean;
}

/** The item, the figures, the time and the question. On a phone, the steps of a plan show the time. */
function Head({ id, participant, ranking, isWide }: HeadProps) {
  const { breakout, item, seats, region } = participant;
  const question = useQuestion(breakout, item);
  const figures = ranking
    ? t("breakout.answered", { count: ranking.answerCount, of: expectedAnswers(ranking, seats) })
    : breakout.ideas.size > 0 && t("breakout.ideaCount", { count: breakout.ideas.size });
  const isLate = breakout.plan && breakout.plannedStep !== "IDEAS";
  return (
    <>
      <div className="participation-above">
        <p>
          {t("breakout.item", { number: item.position })}
          {figures && (
            <>
              {" "}
              · <Stressed text={figures} />
            </>
          )}
        </p>
        {breakout.isOpen && (isWide || !breakout.plan) && <BreakoutTimer breakout={breakout} />}
      </div>
      <h2 id={id} tabIndex={-1} {...(!ranking && attributesOf(question.words))}>
        {ranking ? headingOf(participant, ranking) : question.words.text}
      </h2>
      {!ranking && question.label}
      {!ranking && region && <p className="small quiet">{t(isLate ? "inRegion.lateIdeas" : "inRegion.ideasGoOn")}</p>}
    </>
  );
}

function headingOf({ name, region, isCountedElsewhere }: Participant, ranking: Ranking): string {
  const asking = isCountedElsewhere ? "breakout.rank.counted" : "breakout.rank.question";
  if (ranking.isOpen) return t(asking, { count: ranking.priorityCount, name });
  if (!region) return t("breakout.result.title");
  return ranking.answerCount > 0 ? t("inRegion.chose", { name: region.name }) : t("inRegion.noAnswers");
}

/** What the chair shows, above the ideas in no topic. */
function Side({ shownId, children }: { readonly shownId: string | undefined; readonly children: ReactNode }) {
  const pane = useRef<HTMLDivElement>(null);
  useEffect(() => void (shownId && pane.current!.scrollTo(0, 0)), [shownId]);
  return (
    <div className="participation-side">
      <div ref={pane}>{children}</div>
    </div>
  );
}

function Result({
  participant,
  ranking,
  actionFor,
}: Pick<ParticipationProps, "participant" | "actionFor"> & { ranking: Ranking }) {
  const { breakout, item } = participant;
  return (
    <>
      <p className="quiet">
        <InLine words={useQuestion(breakout, item).words} />
      </p>
      <UnsentTicks breakout={breakout} rankingId={ranking.id} />
      {actionFor?.(null)}
      <RankingResult ranking={ranking} actionFor={actionFor} />
      {ranking.isReported && <p className="small quiet">{t("breakout.result.reported")}</p>}
    </>
  );
}

/** Follows the ranking as it opens and closes, unless the user is writing an idea. */
function useView(id: string, ranking: Ranking | null) {
  const isWriting = useIsWriting();
  const section = useRef<HTMLElement>(null);
  const step = ranking && `${ranking.id} ${ranking.isOpen}`;
  const [view, setView] = useState({ step, showsIdeas: !step });
  const showsIdeas = !step || (view.showsIdeas && (view.step === step || isWriting(ideaDraft(id))));
  const isOpen = ranking?.isOpen;
  useEffect(() => {
    if (view.step === step) return;
    setView({ step, showsIdeas });
    announce("say-politely", t(isOpen ? "breakout.rank.opened" : "breakout.rank.closed"));
    if (!showsIdeas) section.current?.scrollIntoView({ block: "start" });
  }, [view.step, step, showsIdeas, isOpen]);
  const toggle = (): void => {
    setView({ step, showsIdeas: !showsIdeas });
    section.current?.querySelector("h2")?.focus();
  };
  return { showsIdeas, toggle, section };
}
