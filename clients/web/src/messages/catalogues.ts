import { fetchFile } from "../api/downloads.js";

/** A catalogue is named after the path of its script. This is the one that every page has. */
export const SHELL: string = `${new URL(import.meta.url).pathname}.messages`;

/** Returns compiled messages, as clients/web/split-messages.mjs has written them. */
export async function loadCatalogue(catalogue: string, language: string): Promise<Record<string, string>> {
  return (await fetchFile(`${catalogue}.${language}.json`)) as Record<string, string>;
}
