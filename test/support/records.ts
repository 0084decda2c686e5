import { expect } from "@jest/globals";
import type { Client } from "./client.js";
import { docxParagraphs } from "./file-contents.js";
import { download } from "./files.js";

export async function bytesOf(client: Client, kind: string, id: string, name = "en.docx"): Promise<Uint8Array> {
  const response = await download(client, `/files/${kind}/${id}/${name}`);
  expect(response.status).toBe(200);
  return new Uint8Array(await response.arrayBuffer());
}

/** Returns the paragraphs of an English Word file as lines. */
export async function linesOf(client: Client, kind: string, id: string): Promise<string> {
  return (await docxParagraphs(await bytesOf(client, kind, id))).join("\n");
}

/** Replaces each time by "…", and leaves out its day, because a test can run across midnight. */
export const withoutTimes = (text: string): string => text.replace(/(on \d+ \w+ \d{4} )?at \d\d:\d\d/g, "…");
