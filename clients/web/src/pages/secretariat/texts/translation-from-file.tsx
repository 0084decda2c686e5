import { type ReactNode, useRef } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { FileReport } from "../../../features/text-file/file-report.js";
import { InsertButton, useInsert } from "../../../features/text-file/insert-button.js";
import { languageOf, LanguageWarning } from "../../../features/text-file/language-warning.js";
import { MatchingList } from "../../../features/text-file/matching-list.js";
import type { Matched } from "../../../features/text-file/matching.js";
import { type ReadFile, type Report, reportOf, useStoredFile } from "../../../features/text-file/read-file.js";
import { SmallButton } from "../../../features/text-file/small-button.js";
import { TextFileDrop } from "../../../features/text-file/text-file-drop.js";
import { t } from "../../../messages/messages.js";
import { filledFrom, type Row, type TypedTranslation } from "./translation.js";

interface TranslationFromFileProps {
  /** The name of the translation's draft. */
  readonly name: string;
  /** The title, and then the paragraphs. */
  readonly rows: readonly Row[];
  readonly from: Locale;
  readonly to: Locale;
  readonly onFill: (typed: TypedTranslation) => void;
  /** The translation. It gives way while the paragraphs of a file are matched. */
  readonly children: ReactNode;
}

interface Stored extends Report {
  readonly matched: readonly Matched[];
  readonly originals?: readonly string[];
  readonly isFilled: boolean;
}

/** Fills a translation from a file: at once if that replaces nothing and its shape and language fit, or else after a review. */
export function TranslationFromFile({ name, rows, from, to, onFill, children }: TranslationFromFileProps) {
  const [file, store] = useStoredFile<Stored>(name);
  const root = useRef<HTMLDivElement>(null);
  const insert = useInsert(() => root.current!.querySelector("textarea"));
  const paragraphs = rows.slice(1);
  const originals = rows.map(({ original }) => original);
  const fill = (source: Stored, replaces: boolean): void => {
    const texts = [source.title ?? "", ...source.matched.map(({ text }) => text)];
    onFill(filledFrom(rows, texts, source.originals ?? originals, replaces));
    store({ ...source, isFilled: true });
  };
  const read = (one: ReadFile): void => {
    const next = {
      ...reportOf(one),
      matched: one.paragraphs.map(({ label, text }) => ({ label, text })),
      originals,
      isFilled: false,
    };
    const fits = ({ level, isPreambular, translation }: Row, index: number): boolean =>
      translation.trim() === "" &&
      one.paragraphs[index]!.level === level &&
      (one.paragraphs[index]!.kind === "PREAMBULAR") === isPreambular;
    const hasShape = one.paragraphs.length === paragraphs.length && paragraphs.every(fits);
    if (hasShape && languageOf(one.paragraphs, to) === to) fill(next, false);
    else store(next);
  };
  const keepFocus = (): void => root.current!.querySelector("button")!.focus();
  return (
    <div className="text-file" ref={root}>
      <TextFileDrop locale={to} onRead={read} />
      {file && <LanguageWarning paragraphs={file.matched} wanted={to} />}
      {file && (
        <FileReport report={file} actions={({ text }) => <InsertButton words={text} insert={insert} />}>
          <p className="row-of-buttons">
            {file.isFilled && t("textFile.filled")}
            <SmallButton
              message={file.isFilled ? "textFile.matchAgain" : "textFile.keep"}
              onPress={() => (keepFocus(), store(file.isFilled ? { ...file, isFilled: false } : null))}
            />
          </p>
        </FileReport>
      )}
      {!file || file.isFilled ? (
        children
      ) : (
        <Review
          paragraphs={paragraphs}
          matched={file.matched}
          from={from}
          to={to}
          onChange={(matched) => store({ ...file, matched })}
          onFill={(replaces) => (keepFocus(), fill(file, replaces))}
        />
      )}
    </div>
  );
}

interface ReviewProps extends Pick<TranslationFromFileProps, "from" | "to">, Pick<Stored, "matched"> {
  readonly paragraphs: readonly Row[];
  readonly onChange: (matched: readonly Matched[]) => void;
  readonly onFill: (replaces: boolean) => void;
}

function Review({ paragraphs, onFill, ...list }: ReviewProps) {
  const { matched } = list;
  const hasSurplus = matched.slice(paragraphs.length).some(({ text }) => text.trim() !== "");
  const replaced = paragraphs.filter(({ translation }, index) => {
    const text = matched[index]?.text.trim();
    return text && !["", text].includes(translation.trim());
  }).length;
  return (
    <section className="panel text-file" aria-label={t("textFile.match")}>
      <h2>{t("textFile.match")}</h2>
      <p className={matched.length === paragraphs.length ? "notice" : "notice is-warning"} role="status">
        <strong>{t("textFile.counts", { file: matched.length, original: paragraphs.length })}</strong>{" "}
        {t("textFile.howToMatch")}
      </p>
      <MatchingList
        {...list}
        originals={paragraphs.map(({ sourceLabel, source }) => ({ label: sourceLabel, text: source }))}
      />
      {hasSurplus && <p className="notice is-warning">{t("textFile.surplus")}</p>}
      {!hasSurplus && replaced > 0 && (
        <p className="notice is-warning">{t("textFile.replaced", { count: replaced })}</p>
      )}
      <p className="row-of-buttons">
        <button type="button" className="button is-main" disabled={hasSurplus} onClick={() => onFill(true)}>
          {t(replaced > 0 ? "textFile.fillAll" : "textFile.fill")}
        </button>
        {replaced > 0 && <SmallButton message="textFile.fillEmpty" isOff={hasSurplus} onPress={() => onFill(false)} />}
      </p>
    </section>
  );
}
