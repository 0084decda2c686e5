import { TextsNumberingDocument } from "../../../api/generated/twins.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { MoveButtons } from "../../../parts/forms/move-buttons.js";
import { ParagraphLine } from "../../../parts/text/paragraph-line.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { MAX_PARAGRAPHS, type MergedParagraph, siblingsOf, swap } from "../../../features/twins/merge.js";

interface MergeResultProps {
  readonly chosen: readonly MergedParagraph[];
  readonly language: Locale;
  readonly onChange: (chosen: readonly MergedParagraph[]) => void;
}

/** The new text as it will be printed, with buttons to change the order. The server numbers it. */
export function MergeResult({ chosen, language, onChange }: MergeResultProps) {
  const paragraphs = chosen.slice(0, MAX_PARAGRAPHS).map(({ kind, level }) => ({ kind, level }));
  const [{ data, error }, execute] = useQuery({
    query: TextsNumberingDocument,
    variables: { paragraphs, locale: language },
  });
  const siblings = siblingsOf(chosen);
  return (
    <>
      <ol className="ordered">
        {chosen.map((paragraph, index) => {
          const { number, label = null } = data?.paragraphNumbering[index] ?? {};
          const others = siblings(paragraph);
          return (
            <li key={paragraph.id}>
              <ParagraphLine level={paragraph.level} label={label} lang={language.toLowerCase()}>
                {paragraph.text}
              </ParagraphLine>
              <MoveButtons
                name={number ? t("translate.paragraph", { number }) : paragraph.text.slice(0, 40)}
                isFirst={others[0] === paragraph}
                isLast={others.at(-1) === paragraph}
                onMove={(by) => onChange(swap(chosen, paragraph, others[others.indexOf(paragraph) + by]!))}
              />
            </li>
          );
        })}
      </ol>
      {error && <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />}
      {chosen.length > MAX_PARAGRAPHS && (
        <p className="notice is-warning">{t("merge.tooLong", { count: chosen.length, limit: MAX_PARAGRAPHS })}</p>
      )}
    </>
  );
}
