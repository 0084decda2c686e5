import type { SpeechScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";

interface RequestedFloor {
  readonly intervention: { readonly id: string; readonly delegation?: { country: { code: string } | null } };
}

/** Seconds for a speaker who is not in the script: a person who tries out a free seat. */
const DEFAULT_SECONDS = 60;

/** Plays the debate on an agenda item: delegations request the floor, and the chair calls them one after the other. */
export async function playDebate(
  roundTable: RoundTable,
  agendaItemId: string,
  speeches: readonly SpeechScript[],
): Promise<void> {
  const { simulation, chair, code, id: roundTableId } = roundTable;
  if (!(await simulation.mutate(chair, "OpenSpeakersList", { agendaItemId }))) return;
  await Promise.all(
    speeches.map(async ({ who, isAway }, at) => {
      await simulation.pace.pause(3 + 5 * at);
      const head = simulation.head(who);
      const input = { agendaItemId, kind: "STATEMENT", idempotencyKey: head.idempotencyKey() };
      await simulation.mutate(head, "RequestFloor", input);
      if (isAway) await simulation.mutate(head, "CheckOut", { roundTableId });
    }),
  );
  const away = speeches.filter(({ isAway }) => isAway);
  let spoken = 0;
  for (;;) {
    // The server decides who is next, and passes over delegations that are away. It returns a domain error when nobody
    // is left.
    const called = await simulation.mutate<RequestedFloor>(chair, "CallSpeaker", { agendaItemId });
    if (!called && away.length === 0) break;
    if (!called) {
      for (const { who } of away.splice(0)) await simulation.mutate(simulation.head(who), "CheckIn", { roundTableId });
      continue;
    }
    const country = called.intervention.delegation?.country?.code.toLowerCase();
    await speak(roundTable, agendaItemId, called.intervention.id, speeches.find(({ who }) => who === country) ?? null);
    spoken += 1;
  }
  await simulation.mutate(chair, "CloseSpeakersList", { agendaItemId });
  simulation.report(code, `debate: ${spoken} ${spoken === 1 ? "statement" : "statements"}`);
}

async function speak(
  roundTable: RoundTable,
  agendaItemId: string,
  interventionId: string,
  speech: SpeechScript | null,
): Promise<void> {
  const { simulation, chair } = roundTable;
  await simulation.pace.pause(3);
  if (!(await simulation.mutate(chair, "StartSpeaking", { interventionId }))) return;
  const seconds = speech?.seconds ?? DEFAULT_SECONDS;
  await simulation.pace.pause(seconds / 2);
  if (speech?.interruptedBy) await interrupt(roundTable, agendaItemId, interventionId, speech);
  await simulation.pace.pause(seconds / 2);
  await simulation.mutate(chair, "EndSpeech", { interventionId });
}

async function interrupt(
  roundTable: RoundTable,
  agendaItemId: string,
  interrupted: string,
  speech: SpeechScript,
): Promise<void> {
  const { simulation, chair } = roundTable;
  const head = simulation.head(speech.interruptedBy!);
  const input = { agendaItemId, kind: "POINT_OF_ORDER", idempotencyKey: head.idempotencyKey() };
  const raised = await simulation.mutate<RequestedFloor>(head, "RequestFloor", input);
  if (!raised) return;
  await simulation.pace.pause(15);
  const { isUpheld } = speech;
  const ruling = isUpheld ? "The speaker is asked to keep to the item." : "The speaker is in order.";
  await simulation.mutate(chair, "RuleOnPointOfOrder", { interventionId: raised.intervention.id, isUpheld, ruling });
  await simulation.mutate(chair, "ResumeSpeaker", { interventionId: interrupted });
}
