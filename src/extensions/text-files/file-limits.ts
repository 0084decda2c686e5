export const MAX_FILE_BYTES = 20 * 1024 * 1024;
export const MAX_PAGES = 200;
/** 200 pages of a resolution have about 700,000 characters. */
export const MAX_FILE_CHARACTERS = 2_000_000;
export const MAX_FILE_PARAGRAPHS = 20_000;
/** Of the XML in a Word file. Pictures are not unpacked. */
export const MAX_UNPACKED_BYTES = 32 * 1024 * 1024;
export const READING_SECONDS = 30;
export const READING_MEGABYTES = 512;
/** Enough for the largest file with 600 kbit/s. */
export const FILE_UPLOAD_MS = 300_000;
