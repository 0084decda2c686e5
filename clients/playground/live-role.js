import { rememberIds } from "./known-ids.js";

/** The role that follows the simulated meeting of the web app's start page. Only servers with demo data offer it. */
export const LIVE_ROLE = {
  id: "live",
  title: "Live meeting",
  about: "Follows the simulated meeting of the demo: ideas, amendments, comments and votes",
  tabs: ["LiveRoundTable", "RoomEvents", "LiveIdeas", "LiveDrafting", "Room", "LiveVotes", "LiveComments"],
};

/** Joins the meeting or begins one, and stores the id of its round table. Returns an access code; null if that failed. */
export async function enterLiveMeeting() {
  const response = await fetch("/demo/hall", { method: "POST", credentials: "omit" }).catch(() => null);
  if (!response?.ok) return null;
  const { accessCode, roundTableId } = await response.json();
  rememberIds({ roundTable: { id: roundTableId } });
  return accessCode;
}
