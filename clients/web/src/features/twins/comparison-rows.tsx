import { Fragment, type ReactNode, useMemo } from "react";
import { haveOtherFigures } from "../../../../../common/figures/other-figures.js";
import { TextsNumberingDocument } from "../../api/generated/twins.js";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { compare } from "../../parts/text/compare.js";
import { useQuery } from "../../parts/requests/use-query.js";
import type { MergePlan } from "./merge-plan.js";
import { isIn, MAX_PARAGRAPHS, type MergedParagraph } from "./merge.js";

interface RowsProps {
  /** Of two texts. */
  readonly plan: MergePlan;
  readonly secondName: string;
  readonly onToggle: (paragraph: MergedParagraph) => void;
}

/** A row for each paragraph of the merged text, with what each of the two texts says there. The server numbers them. */
export function ParagraphRows({ plan, secondName, onToggle }: RowsProps) {
  const { kept, matches, locale, sources } = plan;
  const paragraphs = kept.slice(0, MAX_PARAGRAPHS).map(({ kind, level }) => ({ kind, level }));
  const [{ data }] = useQuery({ query: TextsNumberingDocument, variables: { paragraphs, locale } });
  const alternatives = new Map(
    [...matches].flatMap(([other, { counterpart, use }]) => (use === "ALTERNATIVE" ? [[counterpart, other]] : [])),
  );
  const toggle = (paragraph: MergedParagraph, label: string): ReactNode => (
    <button type="button" className="button is-small is-plain" onClick={() => onToggle(paragraph)}>
      {label}
    </button>
  );
  const noteOn = (paragraph: MergedParagraph, other: MergedParagraph | undefined): ReactNode => {
    const use = matches.get(paragraph)?.use;
    if (other) {
      const isChoice = haveOtherFigures(paragraph.text, other.text, locale);
      const words = t(isChoice ? "twins.figuresDiffer" : "twins.wordsDiffer");
      return <Note icon={isChoice ? "ballot" : "pen"} words={words} button={toggle(other, t("merge.keepBoth"))} />;
    }
    if (use) {
      const words = t("twins.bothStay", { name: secondName });
      return <Note icon="plus" words={words} button={use === "CHOSEN" && toggle(paragraph, t("page.undo"))} />;
    }
    return !isIn(sources[0]!, paragraph) && <Note icon="plus" words={t("twins.addedFrom", { name: secondName })} />;
  };
  return kept.map((paragraph, index) => {
    const other = alternatives.get(paragraph);
    const wordings = [paragraph.text, (other ?? paragraph).text] as const;
    return (
      <tr key={paragraph.id} data-level={paragraph.level}>
        <th scope="row">
          <bdi>{data?.paragraphNumbering[index]?.label}</bdi>
        </th>
        {([0, 1] as const).map((side) => (
          <td key={side}>
            {other || isIn(sources[side]!, paragraph) ? (
              <Marked wordings={wordings} side={side} locale={locale} />
            ) : (
              <p className="small quiet">{t("twins.notInText")}</p>
            )}
          </td>
        ))}
        <td className="is-merged">
          <Marked wordings={wordings} side="both" locale={locale} />
          {noteOn(paragraph, other)}
        </td>
      </tr>
    );
  });
}

function Note({
  icon,
  words,
  button,
}: {
  readonly icon: IconName;
  readonly words: string;
  readonly button?: ReactNode;
}) {
  return (
    <p className="comparison-note" data-icon={icon}>
      <span>
        <Icon name={icon} /> {words}
      </span>
      {button}
    </p>
  );
}

interface MarkedProps {
  readonly wordings: readonly [string, string];
  /** One of them with its own words marked, or both in brackets. */
  readonly side: 0 | 1 | "both";
  readonly locale: Locale;
}

export function Marked({ wordings: [first, second], side, locale }: MarkedProps) {
  const runs = useMemo(() => runsOf(first, second), [first, second]);
  const show = ([ours, theirs]: Run): ReactNode => {
    if (ours === theirs) return ours;
    if (side !== "both") return around(side === 0 ? ours : theirs, (words) => <mark>{words}</mark>);
    const isOneSided = ours.trim() === "" || theirs.trim() === "";
    const proposed = (words: string): ReactNode => (
      <>
        [<ins>{words}</ins>]
      </>
    );
    if (isOneSided) return ours.trim() ? around(ours, (words) => `[${words}]`) : around(theirs, proposed);
    return around(ours, (words) => (
      <>
        [{words}] {proposed(theirs.trim())}
      </>
    ));
  };
  return (
    <p className="words" lang={locale.toLowerCase()} dir={locale === "AR" ? "rtl" : "ltr"}>
      {runs.map((run, index) => (
        <Fragment key={index}>{show(run)}</Fragment>
      ))}
    </p>
  );
}

/** What each of the two wordings has at one place. */
type Run = [string, string];

/** Changes with only a space between them are one. */
function runsOf(first: string, second: string): Run[] {
  if (first === second) return [[first, second]];
  const runs: Run[] = [];
  const pieces = compare(first, second);
  let change: Run | null = null;
  for (const [index, { op, text }] of pieces.entries()) {
    if (op === "EQUAL" && !(change && text.trim() === "" && index < pieces.length - 1)) {
      runs.push([text, text]);
      change = null;
      continue;
    }
    if (!change) runs.push((change = ["", ""]));
    if (op !== "INSERT") change[0] += text;
    if (op !== "DELETE") change[1] += text;
  }
  return runs;
}

/** Marks the words, but not the spaces around them. */
function around(text: string, mark: (words: string) => ReactNode): ReactNode {
  const words = text.trim();
  if (words === "") return text;
  const start = text.indexOf(words);
  return (
    <>
      {text.slice(0, start)}
      {mark(words)}
      {text.slice(start + words.length)}
    </>
  );
}
