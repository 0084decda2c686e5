import { readFileSync } from "node:fs";
import type { Client } from "./client.js";

/** Returns a file that LibreOffice has saved. */
export const savedFile = (name: string): Buffer =>
  readFileSync(new URL(`../inputs/text-files/${name}`, import.meta.url));

export async function postTextFile({ url, token }: Client, file: Buffer, query = "") {
  const headers = token ? { authorization: `Bearer ${token}` } : {};
  const response = await fetch(new URL(`/text-files${query}`, url), {
    method: "POST",
    headers,
    body: new Uint8Array(file),
  });
  return { status: response.status, text: await response.text() };
}
