import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/action.js";
import { turnoutSentence } from "../../parts/ballot/turnout.js";
import { Countdown } from "../../parts/countdown.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { type Card, expectedIn, type Region } from "./card.js";
import { Ring, type Share } from "./ring.js";

interface Head {
  readonly title: string;
  readonly words: string;
  /** Stands in the ring. */
  readonly centre: ReactNode;
  readonly shares: readonly Share[];
}

/** Where a region is, in a few words. The ring only repeats them. */
export function CardHead({ card, region }: { readonly card: Card; readonly region: Region }) {
  const { title, words, centre, shares } = headOf(card, region);
  const { state, quorum } = region;
  const missing = quorum.requiredCount - quorum.presentCount;
  return (
    <div className="wall-head">
      <Ring shares={shares}>{centre}</Ring>
      <div>
        <h3>{title}</h3>
        <p className="small quiet">{words}</p>
        {state !== "OPEN" && card.kind !== "idle" && <p className="small">{enumLabel("tableState", state)}</p>}
        {!quorum.isMet && state !== "CLOSED" && <p className="small">{t("glance.missing", { count: missing })}</p>}
      </div>
    </div>
  );
}

const icon = (name: IconName): ReactNode => <Icon name={name} />;

const sharesOf = (count: number, of: number): Share[] => [
  ["voted", count],
  ["none", of - count],
];

function headOf(card: Card, { state, quorum: { presentCount: present, baseCount: base } }: Region): Head {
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
      return { ...presence, title: t("wall.drafting"), centre: icon("pen") };
    case "vote":
      return { ...presence, ...headOfVote(card) };
    case "result": {
      const isAdopted = card.text.state === "ADOPTED" || card.text.state === "FORWARDED";
      const tally = card.ballot?.decision?.majority !== "CONSENSUS" && card.ballot?.decision?.tally;
      return {
        ...presence,
        ...(tally && { shares: sharesOfTally(tally) }),
        title: isAdopted ? t("outcome.ADOPTED") : enumLabel("textState", card.text.state),
        centre: icon(isAdopted ? "check" : "minus"),
      };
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
  votes,
}: Extract<Card, { kind: "vote" }>): Pick<Head, "title" | "centre"> & Partial<Head> {
  if (!votes) return { title: t("wall.voteClosed"), words: t("glance.result"), centre: icon("ballot") };
  const centre = ballot.closesAt ? <Countdown until={ballot.closesAt} label={t("glance.closes")} /> : icon("ballot");
  const title = t("wall.voteOpen");
  if (ballot.mode === "CONSENSUS") return { title, words: t("mode.CONSENSUS"), centre };
  const { voted, eligible } = votes.turnout;
  const expected = expectedIn(votes);
  const isRounded = ballot.mode === "SECRET" && voted < eligible;
  const words = turnoutSentence({ voted, expected, isRounded });
  const cast = votes.tally ? sharesOfTally(votes.tally) : [["voted", voted] as const];
  return { title, words, centre, shares: [...cast, ["none", expected - voted]] };
}
