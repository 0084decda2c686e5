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
  readonly plenaryId: string;
}

const KEY = "rotunda.demo-visit";
const listeners = new Set<() => void>();
let visit = JSON.parse((isDemo && sessionStorage.getItem(KEY)) || "null") as Visit | null;

/** Whether the simulated chair leads, so that the pages must not offer the chair's buttons to this tab. */
export const leavesChairing = (): boolean => visit?.role === "watch" || visit?.role === "secretariat";

/** Returns null if the user has signed in with a code, or not at all. */
export function useVisit(session: Session): Visit | null {
  useEffect(() => {
    const endWithSession = (): void => void (visit && !session.isSignedIn && setVisit(null));
    endWithSession();
    return session.onChange(endWithSession);
  }, [session]);
  return useSyncExternalStore(subscribe, () => visit);
}

export function setVisit(entry: Omit<Visit, "id"> | null): void {
  visit = entry && { ...entry, id: (visit?.id ?? 0) + 1 };
  tryToStore(sessionStorage, KEY, JSON.stringify(visit));
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
