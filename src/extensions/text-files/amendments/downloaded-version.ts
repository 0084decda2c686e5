import { RequestError } from "../../../platform/graphql/errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { visibleText, withoutInvisible } from "../../../platform/kernel/text.js";
import { markedVersions } from "../../../domain/documents/version-mark.rules.js";
import { type MessageKey, Wording } from "../../../domain/documents/wording.js";
import { type ErrorReason, REASONS } from "../../../domain/error-reason.enums.js";
import type { FileContent } from "../file-content.js";

/** Returns the number of the version from which a file was made. Throws a `RequestError` unless it is one of this text. */
export function requireDownloadedVersion(
  { paragraphs, properties, setApart }: FileContent,
  { id, currentVersion }: { readonly id: string; readonly currentVersion: number },
): number {
  const footers = setApart.filter(({ kind }) => kind === "PAGE_HEAD").map(({ text }) => text);
  const marks = [...properties.values(), ...footers].flatMap((text) => markedVersions(withoutInvisible(text)));
  const has = (key: MessageKey): boolean => {
    const lines = Object.values(Locale).map((locale) => visibleText(new Wording(locale, "UTC").text(key)));
    const ends = [...paragraphs.slice(0, 20), ...paragraphs.slice(-20)];
    return ends.some(({ text }) => text.length < 1_000 && lines.includes(visibleText(text)));
  };
  // Its words give it away in any program, and also if it was pasted into a clean text. That can have the same title.
  if (has("negotiating.tracked") || (marks.length === 0 && has("negotiating.title")))
    refuseFile("AMENDED_FILE_IS_NEGOTIATING_TEXT");
  if (marks.some(({ recommendationId }) => recommendationId !== id)) refuseFile("AMENDED_FILE_OF_OTHER_TEXT");
  // Pasting one download into another can leave two marks. Compared with the wrong one, it would undo what was agreed.
  const version = marks[0]?.version ?? Infinity;
  if (marks.some((one) => one.version !== version)) refuseFile("AMENDED_FILE_OF_SEVERAL_VERSIONS");
  return version <= currentVersion ? version : refuseFile("AMENDED_FILE_WITHOUT_VERSION");
}

export function refuseFile(reason: ErrorReason, code: "BAD_REQUEST" | "LIMIT_EXCEEDED" = "BAD_REQUEST"): never {
  throw new RequestError(code, REASONS[reason], { reason });
}
