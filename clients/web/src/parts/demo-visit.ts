import { useEffect, useSyncExternalStore } from "react";
import type { Session } from "../api/session.js";
import { tryToStore } from "../api/try-to-store.js";

/** Whether the server has demo data. It says so in the page that it sends. */
export const isDemo = "demo" in document.documentElement.dataset;

export type Role = "watch" | "facilitator" | "delegate" | "secretariat" | "hall";

/** How this tab has entered the live meeting. */
export interface Visit {
  /** Changes with each entry, because the tab is then another person. */
  readonly id: number;
  readonly role: Role;
}

const KEY = "rotunda.demo-role";
const listeners = new Set<() => void>();
const storedRole = isDemo ? (sessionStorage.getItem(KEY) as Role | "" | null) : null;
let visit: Visit | null = storedRole ? { id: 0, role: storedRole } : null;

/** Returns null if the user has signed in with a code, or not at all. */
export function useVisit(session: Session): Visit | null {
  useEffect(() => {
    const endWithSession = (): void => void (visit && !session.isSignedIn && setRole(null));
    endWithSession();
    return session.onChange(endWithSession);
  }, [session]);
  return useSyncExternalStore(subscribe, () => visit);
}

export function setRole(role: Role | null): void {
  visit = role && { id: (visit?.id ?? 0) + 1, role };
  tryToStore(sessionStorage, KEY, role ?? "");
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
