import { answerTask, limitOwnMemory } from "../../../platform/kernel/limited-process.js";
import { READING_MEGABYTES } from "../file-limits.js";
import { FileRefused } from "../file-refused.js";
import { readFile } from "./read-file.js";
import type { FileTask } from "../read-upload.js";

/** The main file of the process that reads one Word or PDF file. */
limitOwnMemory(READING_MEGABYTES);
answerTask(async ({ bytes, locale }: FileTask) => {
  try {
    const content = await readFile(bytes);
    return locale === null ? content : (await import("../file-text.rules.js")).fileText(content, locale);
  } catch (error) {
    if (error instanceof FileRefused) return { reason: error.reason, detail: error.detail };
    throw error;
  }
});
