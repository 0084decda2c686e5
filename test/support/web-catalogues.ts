import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type CompiledMessage, compileMessageOrThrow } from "@lingui/message-utils/compileMessage";
import { packageRoot } from "../../src/platform/package-root.js";

export type Messages = Readonly<Record<string, string>>;

const DIRECTORY = join(packageRoot(), "clients/web/messages");

/** The reasons of refusals have files of their own. */
export const PARTS = ["pages", "refusals"];

/** Returns the text of a file with messages. */
export const sourceOf = (part: string, language: string): string =>
  readFileSync(join(DIRECTORY, part === "pages" ? "" : part, `${language}.json`), "utf8");

/** Returns the source messages of a part, by key. */
export const messagesOf = (part: string, language: string): Messages =>
  JSON.parse(sourceOf(part, language)) as Messages;

export const compiled = (messages: Messages): Record<string, CompiledMessage> =>
  Object.fromEntries(Object.entries(messages).map(([key, icu]) => [key, compileMessageOrThrow(icu)]));

// These replace clients/web/src/messages/catalogues.ts, which needs a build.
export const SHELL = "pages";
const catalogues: Record<string, object> = {};
export const loadCatalogue = (name: string, language: string) =>
  Promise.resolve((catalogues[name + language] ??= compiled(messagesOf(name.split(".").at(-1)!, language))));
