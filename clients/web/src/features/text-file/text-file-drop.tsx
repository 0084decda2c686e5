import { useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { FileDrop } from "../../parts/files/file-drop.js";
import { RangeChoice } from "./range-choice.js";
import type { FileRange, ReadFile } from "./read-file.js";

type Answer = Omit<ReadFile, "name"> & FileRange;

interface TextFileDropProps {
  readonly locale: Locale;
  /** `isPart`: the user has chosen another part of the same file. */
  readonly onRead: (file: ReadFile, isPart: boolean) => void;
}

/** Lets the server read a text from a Word or PDF file, and then another part of that file. */
export function TextFileDrop({ locale, onRead }: TextFileDropProps) {
  // The server keeps no file, so another part needs another upload.
  const [latest, setLatest] = useState<{ file: File; range: FileRange; count: number } | null>(null);
  const path = `/text-files?locale=${locale}`;
  const take = ({ outline, first, last, ...read }: Answer, file: File, isPart: boolean): void => {
    setLatest({ file, range: { outline, first, last }, count: (latest?.count ?? 0) + (isPart ? 0 : 1) });
    onRead({ ...read, name: file.name }, isPart);
  };
  return (
    <>
      <FileDrop<Answer>
        path={path}
        label={t("textFile.choose")}
        accept=".docx,.pdf"
        onRead={(answer, file) => take(answer, file, false)}
      />
      {latest && latest.range.outline.length > 1 && (
        <RangeChoice<Answer>
          key={latest.count}
          path={path}
          file={latest.file}
          range={latest.range}
          onRead={(answer, file) => take(answer, file, true)}
        />
      )}
    </>
  );
}
