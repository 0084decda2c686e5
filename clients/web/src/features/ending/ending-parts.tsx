import "./ending.css";
import type { ReactNode } from "react";
import type { AdoptedWordingFragment } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import { isLong } from "../../parts/round-table/topic-title.js";
import { Marks } from "../translation/marks.js";
import type { Agreed, Ranking, Titled } from "./agreed.js";

interface WithTitles {
  /** The hall shows each title in all its languages. */
  readonly titleOf?: (titled: Titled) => ReactNode;
}

const plainTitle = ({ title }: Titled): ReactNode => <bdi>{title}</bdi>;

/** The first priorities of an item, or of all regions. */
export function RankedTopics({ ranking, titleOf = plainTitle }: WithTitles & { readonly ranking: Ranking }) {
  const { topics, answerCount } = ranking;
  return (
    <div className="ending-ranking" data-long={topics.some((topic) => isLong(topic.title)) || undefined}>
      <h3>{titleOf(ranking)}</h3>
      <ol>
        {topics.map(({ id, rank, title, count }) => (
          <li key={id}>
            <span className="ending-rank" data-rank={rank}>
              {number(rank)}
            </span>
            <span>{titleOf({ id, title })}</span>
            <b aria-hidden="true">{number(count)}</b>
            <span className="ending-meter" role="img" aria-label={t("ending.namedBy", { count, total: answerCount })}>
              <i style={{ inlineSize: `${(100 * count) / answerCount}%` }} />
            </span>
          </li>
        ))}
      </ol>
    </div>
  );
}

interface WordingProps {
  readonly wording: AdoptedWordingFragment;
  /** Whether it stands in for a missing translation. */
  readonly isUntranslated?: boolean;
}

export function AdoptedWording({ wording, isUntranslated = wording.locale !== locale() }: WordingProps) {
  return (
    <div className="ending-wording">
      {isUntranslated && <p className="ending-note">{t("record.adoptedOriginal")}</p>}
      <Marks marks={wording.marks} className="ending-note" />
      {wording.paragraphs.map(({ level, label, text }, index) => (
        <ParagraphLine key={index} level={level} label={label} lang={wording.locale.toLowerCase()} headingLevel={4}>
          {text}
        </ParagraphLine>
      ))}
    </div>
  );
}

/** What follows the adopted texts: those that failed, and what is left open. */
export function NotAgreed({ agreed, titleOf = plainTitle }: WithTitles & { readonly agreed: Agreed }) {
  return (
    <>
      {agreed.isAboutTexts && agreed.adopted.length === 0 && <p>{t("ending.noneAdopted")}</p>}
      <Titles heading={t("ending.notAdopted")} entries={agreed.notAdopted} titleOf={titleOf} />
      <Titles heading={t("ending.undecided")} entries={agreed.undecided} titleOf={titleOf} />
    </>
  );
}

function Titles({
  heading,
  entries,
  titleOf,
}: Required<WithTitles> & { readonly heading: string; readonly entries: readonly Titled[] }) {
  if (entries.length === 0) return null;
  return (
    <div className="ending-titles">
      <h2>{heading}</h2>
      <ul>
        {entries.map((entry) => (
          <li key={entry.id}>{titleOf(entry)}</li>
        ))}
      </ul>
    </div>
  );
}

/** The ring of the logo around a tick. */
export function Seal() {
  return (
    <svg className="ending-seal" viewBox="-50 -50 100 100" aria-hidden="true" focusable="false">
      <circle r="26" className="ending-seal-ring" />
      <path d="M-10 1l7 7L11-8" />
      {Array.from({ length: 8 }, (_, index) => (
        <circle key={index} cy="-41" r="6.5" transform={`rotate(${index * 45})`} />
      ))}
    </svg>
  );
}
