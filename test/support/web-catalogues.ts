import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type CompiledMessage, compileMessageOrThrow } from "@lingui/message-utils/compileMessage";
import { packageRoot } from "../../src/platform/package-root.js";

export type Messages = Readonly<Record<string, string>>;

const DIRECTORY = join(packageRoot(), "clients/web/messages");

/** The parts of the messages, such as `shell`. */
export const PARTS = readdirSync(DIRECTORY).sort();

/** Returns the text of a file with messages. */
export const sourceOf = (part: string, language: string): string =>
  readFileSync(join(DIRECTORY, part, `${language}.json`), "utf8");

/** Returns the source messages of a part, by key. */
export const messagesOf = (part: string, language: string): Messages =>
  JSON.parse(sourceOf(part, language)) as Messages;

export const compiled = (messages: Messages): Record<string, CompiledMessage> =>
  Object.fromEntries(Object.entries(messages).map(([key, icu]) => [key, compileMessageOrThrow(icu)]));

/** Replaces clients/web/src/messages/catalogues.ts, which needs Vite. It returns the same compiled messages. */
export const loadCatalogue = (part: string, language: string) => Promise.resolve(compiled(messagesOf(part, language)));
