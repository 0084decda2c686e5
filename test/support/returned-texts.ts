import type { Client } from "./client.js";
import type { TestServer } from "./server.js";
import { bringBack, declare, openMeeting, split } from "./split.js";
import { change, read } from "./structure.js";

const REGIONS = { KE: "AFRICA", ZM: "AFRICA", BR: "AMERICAS", JP: "ASIA_SOUTH_PACIFIC", FR: "EUROPE" } as const;

type Sent = readonly [country: keyof typeof REGIONS, title: string, text: string];

/** The texts that `meetAndReturn` brings back by default, each with the country that proposes it. */
export const REGIONAL_TEXTS = [
  ["KE", "Faster replies", "Asks the Secretariat for one request form.\n\nUrges bureaus to answer within 48 hours."],
  ["BR", "Training that lasts", "Recommends that each region trains its own trainers."],
  ["JP", "Scam centres", "Calls for a joint operation against scam centres every six months."],
  ["FR", "One channel", "Decides that a case travels through one channel only.\n\nInvites a review next year."],
] as const;

/** Opens a meeting of five countries, whose regions adopt these texts and bring them to the plenary. */
export async function meetAndReturn(server: TestServer, input: object = {}, texts: readonly Sent[] = REGIONAL_TEXTS) {
  const meeting = await openMeeting(server, Object.keys(REGIONS).join(" "), { decisionMethod: "CONSENSUS", ...input });
  const { chair, heads, agendaItemId, roundTableId } = meeting;
  await chair.mutate("takeUpAgendaItem", { agendaItemId });
  const regions = await split(chair, agendaItemId);
  for (const [country, title, text] of texts) {
    const proposal = { agendaItemId: regions[REGIONS[country]]!.agendaItemId, title, text };
    const { recommendation } = await change(
      heads[country]!,
      "proposeRecommendation",
      proposal,
      "recommendation { id }",
    );
    const terms = { recommendationId: recommendation.id, mode: "CONSENSUS" };
    await declare(chair, (await change(chair, "openBallot", terms, "ballot { id }")).ballot.id);
  }
  await bringBack(chair, agendaItemId);
  const { accessCode: hallCode } = await change(chair, "openHallScreen", { roundTableId }, "accessCode");
  /** Admits the head of one more country, and returns the code with which its phone signs in. */
  const phoneOf = async (country: string): Promise<string> => {
    const request = await meeting.ask(country);
    await meeting.admit([request], { checkInAt: roundTableId });
    return request.secret;
  };
  return { ...meeting, hallCode, phoneOf, texts: () => textsAt(chair, roundTableId) };
}

async function textsAt(chair: Client, roundTableId: string): Promise<any[]> {
  const fields = "agendaItems { recommendations { id title state ballots { id state mode decision { outcome } } } }";
  return (await read(chair, "roundTable", roundTableId, fields)).agendaItems[0].recommendations;
}
