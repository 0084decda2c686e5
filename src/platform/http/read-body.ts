import type { IncomingMessage } from "node:http";

/** Returns the body of a request; null as soon as it has more bytes than the limit. The connection stays open. */
export async function readBody(message: IncomingMessage, limit: number): Promise<Buffer | null> {
  if (Number(message.headers["content-length"]) > limit) return null;
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of message.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    parts.push(part);
    size += part.length;
    if (size > limit) return null;
  }
  return Buffer.concat(parts);
}
