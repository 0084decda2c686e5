import { fetchFile } from "../api/downloads.js";

/** One hash for all files of messages, from vite.config.mjs. A list of their names would add 3 KB to each page. */
declare const MESSAGES_HASH: string;

/** Returns the compiled messages of clients/web/messages/PART/LANGUAGE.json. It is a copy, because Lingui adds to it. */
export async function loadCatalogue(part: string, language: string): Promise<Record<string, string>> {
  return { ...((await fetchFile(`/web/assets/messages.${part}.${language}-${MESSAGES_HASH}.json`)) as object) };
}
