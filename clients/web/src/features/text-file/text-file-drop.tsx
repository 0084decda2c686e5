import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { FileDrop } from "../../parts/file-drop.js";
import type { ReadFile } from "./read-file.js";

/** Lets the server read a text from a Word or PDF file. */
export function TextFileDrop({
  locale,
  onRead,
}: {
  readonly locale: Locale;
  readonly onRead: (file: ReadFile) => void;
}) {
  return (
    <FileDrop<Omit<ReadFile, "name">>
      path={`/text-files?locale=${locale}`}
      label={t("textFile.choose")}
      accept=".docx,.pdf"
      onRead={(result, { name }) => onRead({ ...result, name })}
    />
  );
}
