import { answerTask, limitOwnMemory } from "../../../platform/kernel/limited-process.js";
import { READING_MEGABYTES } from "../file-limits.js";
import { FileRefused } from "../file-refused.js";
import { readFile } from "./read-file.js";
import type { FileTask } from "../read-upload.js";

/** The main file of the process that reads one Word or PDF file. */
limitOwnMemory(READING_MEGABYTES);
answerTask(async ({ bytes, locale, chosen }: FileTask) => {
  try {
    const content = await readFile(bytes);
    const count = content.paragraphs.length;
    if (Math.max(chosen.first ?? 0, chosen.last ?? 0) > count)
      throw new FileRefused("TEXT_FILE_LACKS_PARAGRAPH", `It has ${count} paragraphs.`);
    return locale === null ? content : (await import("../file-text.rules.js")).fileText(content, locale, chosen);
  } catch (error) {
    if (error instanceof FileRefused) return { reason: error.reason, detail: error.detail };
    throw error;
  }
});
