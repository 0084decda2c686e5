import { JOINED_KEY } from "../../api/session.js";
import { tryToStore } from "../../api/try-to-store.js";

/** A request to join that this browser has sent. After admission, its secret is the access code. */
export interface OwnRequest {
  readonly secret: string;
  /** The long form of the joining code. */
  readonly code: string;
  readonly conferenceId: string;
}

/** Enough for a few meetings, and for somebody who tries the demo in several windows. */
const KEPT = 20;

/** The newest first. They outlive the tab, and end when somebody signs out. */
export function ownRequests(): OwnRequest[] {
  try {
    return (JSON.parse(localStorage.getItem(JOINED_KEY) ?? "[]") as OwnRequest[]).filter(({ secret }) => secret);
  } catch {
    return [];
  }
}

/** The one that this tab follows. Each tab can be another person. */
export function requestOfTab(): OwnRequest | undefined {
  return ownRequests().find(({ secret }) => secret === sessionStorage.getItem(JOINED_KEY));
}

export function remember(request: OwnRequest): void {
  store([request, ...others(request)].slice(0, KEPT));
  tryToStore(sessionStorage, JOINED_KEY, request.secret);
}

export function forget(request: OwnRequest): void {
  store(others(request));
}

/** What a tab still knows of a request that was refused, or whose access has ended. */
export interface GoneRequest {
  readonly code: string;
  readonly isReplaced: boolean;
}

const GONE_KEY = "rotunda.gone";

/** It outlives a reload, because the joining code may be on no screen by then. */
export function goneRequest(): GoneRequest | null {
  return JSON.parse(sessionStorage.getItem(GONE_KEY) ?? "null") as GoneRequest | null;
}

export function rememberGone(gone: GoneRequest): GoneRequest {
  tryToStore(sessionStorage, GONE_KEY, JSON.stringify(gone));
  return gone;
}

export function forgetGone(): void {
  sessionStorage.removeItem(GONE_KEY);
}

/** Whether two codes begin with the same six letters. */
export const isSameCode = (one: string, other: string): boolean => shortOf(one) === shortOf(other);

const shortOf = (code: string): string =>
  code
    .replaceAll(/[^a-z]/gi, "")
    .slice(0, 6)
    .toUpperCase();

const others = ({ secret }: OwnRequest): OwnRequest[] => ownRequests().filter((one) => one.secret !== secret);

function store(requests: readonly OwnRequest[]): void {
  if (requests.length > 0) tryToStore(localStorage, JOINED_KEY, JSON.stringify(requests));
  else localStorage.removeItem(JOINED_KEY);
}
