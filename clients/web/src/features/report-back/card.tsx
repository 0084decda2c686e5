import "./cards.css";
import type { ReactNode } from "react";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Place } from "../priority-table/regions.js";
import { type Card, countTied, FIRST_PRIORITIES, type Priority, titleOf } from "./cards.js";

interface RegionCardProps {
  readonly card: Card;
  readonly heading: "h2" | "h3";
  readonly onOpenText: (id: string) => void;
  readonly noteOnText?: ((textId: string) => ReactNode) | undefined;
  /** The priorities. */
  readonly children: ReactNode;
}

/** The card of one region on a laptop or a phone. */
export function RegionCard({ card, heading: Heading, onOpenText, noteOnText, children }: RegionCardProps) {
  const { name, report, texts } = card;
  return (
    <li className="brought-card">
      <header>
        <Heading>
          <bdi>{name}</bdi>
        </Heading>
        <p className="small quiet">{summaryOf(card)}</p>
      </header>
      {report && children}
      {texts.length > 0 && (
        <ul className="brought-texts">
          {texts.map(({ id, title }) => (
            <li key={id}>
              <button type="button" onClick={() => onOpenText(id)}>
                <Icon name="page" />
                <bdi>{title}</bdi>
              </button>
              {noteOnText?.(id)}
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}

export function summaryOf({ report, texts }: Card): string {
  if (!report) return t(texts.length > 0 ? "brought.noPriorities" : "brought.noResult");
  if (report.isBySupport) return t("brought.bySupport");
  return `${number(report.answerCount)} ${t("priorities.answered", { count: report.answerCount })}`;
}

/** The first priorities, to be read only. `below` adds something under a title. */
export function FirstPriorities({ card, below }: { readonly card: Card; readonly below?: (id: string) => ReactNode }) {
  const tied = countTied(card);
  return (
    <>
      <ol className="brought-priorities">
        {card.priorities.slice(0, FIRST_PRIORITIES).map((priority) => (
          <li key={priority.id} className="brought-priority">
            <PriorityLine priority={priority}>{below?.(priority.id)}</PriorityLine>
          </li>
        ))}
      </ol>
      {tied > 0 && <p className="brought-tied quiet">{t("brought.tied", { count: tied })}</p>}
    </>
  );
}

/** An idea that came back by its support has no count, and gets no rank. */
export function PriorityLine({ priority, children }: { readonly priority: Priority; readonly children?: ReactNode }) {
  const { rank, count, machineTitle } = priority;
  return (
    <>
      {count > 0 ? <Place rank={rank} top={1} /> : <Icon name="idea" />}{" "}
      <span className="brought-title">
        <bdi>{titleOf(priority)}</bdi>
        {machineTitle && <small className="quiet"> {t("translation.mark.machine")}</small>}
        {children}
      </span>{" "}
      {count > 0 && (
        <b className="number">
          <span aria-hidden="true">{number(count)}</span>
          <span className="unseen">{t("brought.namedBy", { count })}</span>
        </b>
      )}
    </>
  );
}
