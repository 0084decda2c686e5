import sharp, { type Sharp } from "sharp";
import type { Client } from "./client.js";

/** Returns a picture of one colour, which can be saved in any format. */
export const picture = (width: number, height: number, background = "#c80000"): Sharp =>
  sharp({ create: { width, height, channels: 4, background } });

/** Returns the status of the response, and the reason or else the code of an error. */
export async function uploadEmblem({ url, token }: Client, conferenceId: string, body: Buffer): Promise<string> {
  const headers = token ? { authorization: `Bearer ${token}` } : {};
  const request = { method: "PUT", headers, body: new Uint8Array(body) };
  const response = await fetch(new URL(`/emblems/${conferenceId}`, url), request);
  if (response.ok) return String(response.status);
  const { reason, code } = ((await response.json()) as any).errors[0].extensions;
  return `${response.status} ${reason ?? code}`;
}
