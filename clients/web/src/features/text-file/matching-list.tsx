import { useEffect, useRef, useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { afterStep, type Matched, spliced, type Step, STEPS } from "./matching.js";
import { SmallButton } from "./small-button.js";

interface MatchingListProps {
  readonly originals: readonly Matched[];
  readonly matched: readonly Matched[];
  readonly from: Locale;
  readonly to: Locale;
  readonly onChange: (matched: readonly Matched[]) => void;
}

/** The paragraphs of a file beside those of the original, with the steps that bring them into line. */
export function MatchingList({ originals, from, ...editor }: MatchingListProps) {
  const { matched, to } = editor;
  const [open, setOpen] = useState<number | null>(null);
  return (
    <ol className="matching">
      {Array.from({ length: Math.max(originals.length, matched.length, (open ?? 0) + 1) }, (_, index) => (
        <li key={index}>
          <p>
            <Words paragraph={originals[index]} locale={from} instead={t("textFile.noOriginal")} />
          </p>
          {index === open ? (
            <Editor {...editor} index={index} />
          ) : (
            <button type="button" onClick={() => setOpen(index)}>
              <Words paragraph={matched[index]} locale={to} instead={t("textFile.noTranslation")} />
            </button>
          )}
        </li>
      ))}
    </ol>
  );
}

function Words({
  paragraph,
  locale,
  instead,
}: {
  readonly paragraph: Matched | undefined;
  readonly locale: Locale;
  readonly instead: string;
}) {
  if (!paragraph?.text) return <span className="quiet">{instead}</span>;
  return (
    <span {...writtenIn(locale)}>
      {paragraph.label && <b>{paragraph.label} </b>}
      {paragraph.text}
    </span>
  );
}

function Editor({
  matched,
  index,
  to,
  onChange,
}: Pick<MatchingListProps, "matched" | "to" | "onChange"> & { readonly index: number }) {
  const { label = null, text = "" } = matched[index] ?? {};
  const field = useRef<HTMLTextAreaElement>(null);
  const [needsCursor, setNeedsCursor] = useState(false);
  const [last, setLast] = useState<{ readonly before: readonly Matched[]; readonly after: string } | null>(null);
  const paste = useFormattedPaste(text, (typed) => onChange(spliced(matched, index, 1, [{ label, text: typed }])));
  useEffect(() => field.current?.focus(), []);
  const run = (step: Step): void => {
    const next = afterStep(matched, index, step, field.current!.selectionStart);
    setNeedsCursor(!next && step === "divide");
    if (!next) return;
    setLast({ before: matched, after: JSON.stringify(next) });
    onChange(next);
  };
  return (
    <div className="text-file">
      <textarea ref={field} rows={4} aria-label={t("textFile.paragraph")} {...writtenIn(to)} {...paste.props} />
      {paste.note}
      <p className="row-of-buttons">
        {STEPS.map((step) => (
          <SmallButton
            key={step}
            message={`textFile.step.${step}`}
            isOff={!matched[step === "join" ? index + 1 : index]}
            onPress={() => run(step)}
          />
        ))}
        <SmallButton
          message="page.undo"
          isOff={last?.after !== JSON.stringify(matched)}
          onPress={() => onChange(last!.before)}
        />
      </p>
      <Problem message={needsCursor ? t("textFile.needsCursor") : null} />
    </div>
  );
}
