import { isKey, language, t } from "../../../messages/messages.js";
import { withEnglish } from "../../../parts/failure.js";

/** Returns a problem of a conference file. The server's sentence is the more exact one, so an English page needs no other. */
export function fileProblemSentence({ kind, message }: { readonly kind: string; readonly message: string }): string {
  if (language() === "en") return message;
  const key = `fileProblem.${kind}`;
  return withEnglish(t(isKey(key) ? key : "fileProblem.INVALID"), message);
}
