import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Room } from "./room.js";
import type { Venue } from "./venue.js";

const TURNOUT = "subscription ($id: ID!) { liveRoundTable(id: $id) { openBallots { turnout { voted } } } }";

/** Returns how long each of some lone votes takes until the chair has it in a live query, as on the wall. */
export async function timesInLiveQuery({ plan }: Venue, room: Room): Promise<number[]> {
  const textId = await room.proposeText();
  const ballotId = await room.openBallot(textId);
  const results = new EventEmitter();
  const nextResult = (): Promise<unknown> => once(results, "next", { signal: AbortSignal.timeout(20_000) });
  const payload = { query: TURNOUT, variables: { id: room.place.roundTableId }, extensions: { patches: true } };
  const stop = room.chair.device.start(payload, () => results.emit("next"));
  await nextResult();
  const times: number[] = [];
  for (const phone of room.heads.slice(0, plan.loneVotes.inLiveQuery)) {
    await sleep(plan.loneVotes.milliseconds);
    const sentAt = performance.now();
    const shown = nextResult().then(() => times.push(performance.now() - sentAt));
    await Promise.all([shown, phone.mutate("DelegateCastVote", { ballotId, choice: "FOR", expectedMode: "RECORDED" })]);
  }
  stop();
  await room.decide(ballotId, textId);
  return times;
}
