import type { JoiningFieldsFragment } from "../../api/generated/types.js";

/** How people reach joining: the link of the QR code, and what they type instead. */
export function addressOf({ origin, path, code }: JoiningFieldsFragment) {
  const { host, href, hostname } = new URL(path ?? "/", origin ?? location.origin);
  return { link: href, host, typed: `${host}/join`, code: code?.replace(/^.../, "$& "), isLocal: isLoopback(hostname) };
}

export const isLoopback = (hostname: string): boolean => /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname);
