import { parse } from "csv-parse/sync";
import type { Client } from "./client.js";

export function download({ url, token }: Client, path: string, method = "GET"): Promise<Response> {
  return fetch(new URL(path, url), { method, headers: token ? { authorization: `Bearer ${token}` } : {} });
}

/** Returns the rows of a CSV file by column; null if the server says that it does not exist. */
export async function downloadRows(client: Client, kind: string, id: string, language = "en"): Promise<any> {
  const response = await download(client, `/files/${kind}/${id}/${language}.csv`);
  const text = await response.text();
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(text);
  return parse(text, { columns: true });
}
