import { useState } from "react";
import { useLocation } from "wouter";
import type { Session } from "../../api/session.js";
import { language } from "../../messages/messages.js";
import { type Role, setVisit } from "../../parts/demo-visit.js";

/** The roles in which a visitor takes part, in the order of the start page. */
export const ROLES = ["facilitator", "delegate", "secretariat", "hall"] as const;

/** The entrance of the server for each role. */
const ENTRANCES: Readonly<Record<Role, string>> = {
  watch: "secretariat",
  facilitator: "chair",
  delegate: "delegate",
  secretariat: "secretariat",
  hall: "plenary-hall",
};

interface Entrance {
  readonly enter: (role: Role) => void;
  /** A new meeting takes a few seconds to begin. */
  readonly state: "idle" | "waiting" | "failed";
}

interface Admission {
  readonly accessCode: string;
  readonly conferenceId: string;
  /** The region in which visitors take part. */
  readonly roundTableId: string;
  readonly plenaryId: string;
  readonly isSplit: boolean;
}

/** Signs this tab in to the live meeting, and opens the page of the role. */
export function useEntrance(session: Session): Entrance {
  const [, navigate] = useLocation();
  const [state, setState] = useState<Entrance["state"]>("idle");
  const enter = async (role: Role): Promise<void> => {
    const response = await fetch(`/demo/${ENTRANCES[role]}/${language()}`, { method: "POST" });
    if (!response.ok) return setState("failed");
    const admission = (await response.json()) as Admission;
    if ((await session.signIn(admission.accessCode)) !== "SIGNED_IN") return setState("failed");
    setState("idle");
    setVisit({ role, plenaryId: admission.plenaryId });
    navigate(pathOf(role, admission));
  };
  return {
    state,
    enter: (role) => {
      if (state === "waiting") return;
      setState("waiting");
      enter(role).catch(() => setState("failed"));
    },
  };
}

function pathOf(role: Role, { conferenceId, roundTableId, plenaryId, isSplit }: Admission): string {
  if (role === "secretariat") return `/conference/${conferenceId}`;
  if (role === "hall") return `/hall/${plenaryId}`;
  return `/table/${role === "delegate" && isSplit ? roundTableId : plenaryId}`;
}
