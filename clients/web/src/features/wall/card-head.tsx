import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { Countdown } from "../../parts/time/countdown.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { isAdopted } from "../chair/questions.js";
import { expectedIn } from "../region-step/ballot-end.js";
import { isUndecided } from "../region-step/region-texts.js";
import { progressOf } from "../region-step/step-words.js";
import type { Card, Region } from "./card.js";
import { Ring, type Share } from "./ring.js";

interface Head {
  readonly title: string;
  readonly words: string;
  /** Stands in the ring. */
  readonly centre: ReactNode;
  readonly shares: readonly Share[];
}

interface CardHeadProps {
  readonly card: Card;
  readonly region: Region;
  /** Stands below the words. */
  readonly children: ReactNode;
}

/** Where a region is, in a few words. The ring only repeats them. */
export function CardHead({ card, region, children }: CardHeadProps) {
  const { title, words, centre, shares } = headOf(card, region);
  const { state } = region;
  return (
    <div className="wall-head">
      <Ring shares={shares}>{centre}</Ring>
      <div>
        <h3>{title}</h3>
        <p className="small quiet">{words}</p>
        {state !== "OPEN" && card.kind !== "idle" && <p className="small">{enumLabel("tableState", state)}</p>}
        {children}
      </div>
    </div>
  );
}

const icon = (name: IconName): ReactNode => <Icon name={name} />;

const sharesOf = (count: number, of: number): Share[] => [
  ["voted", count],
  ["none", of - count],
];

function headOf(card: Card, { state, texts, quorum: { presentCount: present, baseCount: base } }: Region): Head {
  const presence = { words: t("wall.present", { present, base }), shares: sharesOf(present, base) };
  switch (card.kind) {
    case "idle":
      return { ...presence, title: enumLabel("tableState", state), centre: icon("people") };
    case "ideas":
      return { ...presence, title: t("wall.ideas", { count: card.ideas.ideaCount }), centre: icon("idea") };
    case "ranking": {
      const { isOpen, answerCount: count, expectedCount: of } = card.ranking;
      const title = t(isOpen ? "wall.ranking" : "wall.ranked");
      return { title, words: t("wall.chosen", { count, of }), centre: icon("bars"), shares: sharesOf(count, of) };
    }
    case "text":
    case "texts": {
      const count = texts!.recommendations.filter(isUndecided).length;
      return { ...presence, title: t("wall.texts", { count }), centre: icon("page") };
    }
    case "change": {
      const title = t("wall.changes", { count: texts!.recommendations.flatMap((text) => text.votingOrder).length });
      const count = card.change.supporterIds.length;
      const of = Math.max(count, present);
      return { title, words: t("wall.support", { count, of }), centre: icon("pen"), shares: sharesOf(count, of) };
    }
    case "vote":
      return { ...presence, ...headOfVote(card) };
    case "votes":
      return { ...presence, title: t("wall.votes", { count: card.ballots.length }), centre: icon("ballot") };
    case "result": {
      const tally = card.decision?.majority !== "CONSENSUS" && card.decision?.tally;
      return {
        ...presence,
        ...(tally && { shares: sharesOfTally(tally) }),
        title: isAdopted(card.text) ? t("outcome.ADOPTED") : enumLabel("textState", card.text.state),
        centre: icon(isAdopted(card.text) ? "check" : "minus"),
      };
    }
    case "results": {
      const count = card.texts.filter(isAdopted).length;
      const title = t("wall.adopted", { count, of: card.texts.length });
      return { ...presence, title, centre: icon(count > 0 ? "check" : "minus") };
    }
  }
}

type Tally = Readonly<Record<"for" | "against" | "abstain", number>>;

const sharesOfTally = (tally: Tally): Share[] => [
  ["FOR", tally.for],
  ["AGAINST", tally.against],
  ["ABSTAIN", tally.abstain],
];

function headOfVote({
  ballot,
  tally,
}: Extract<Card, { kind: "vote" }>): Pick<Head, "title" | "centre"> & Partial<Head> {
  const { turnout, closesAt, mode } = ballot;
  if (!turnout) return { title: t("wall.voteClosed"), words: progressOf(ballot), centre: icon("ballot") };
  const centre = closesAt ? <Countdown until={closesAt} label={t("glance.closes")} /> : icon("ballot");
  if (mode === "CONSENSUS") return { title: t("mode.CONSENSUS"), words: progressOf(ballot), centre };
  const cast = tally ? sharesOfTally(tally) : [["voted", turnout.voted] as const];
  const shares = [...cast, ["none", expectedIn(turnout) - turnout.voted] as const];
  return { title: t("wall.voteOpen"), words: progressOf(ballot), centre, shares };
}
