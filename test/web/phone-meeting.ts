import type { Page } from "playwright-core";
import { openMeeting } from "../support/split.js";
import { change, idsByCode, read } from "../support/structure.js";
import type { TestEnvironment, Visit } from "./environment.js";

/** Opens a quick meeting with an item under discussion. `visit` opens the phone of a country's head. */
export async function openPhoneMeeting(environment: TestEnvironment, countries: string, input?: object) {
  const meeting = await openMeeting(environment.server, countries, input);
  const { chair, heads, conferenceId, roundTableId, agendaItemId } = meeting;
  await change(chair, "takeUpAgendaItem", { agendaItemId });
  const personOf = async (country: string): Promise<string> =>
    (await read(heads[country]!, "conference", conferenceId, "myParticipation { id }")).myParticipation.id;
  const visit = async (country: string, { path, ...more }: Visit & { path?: string } = {}): Promise<Page> => {
    const input = { participationId: await personOf(country) };
    const { accessCode } = await change(chair, "issueAccessCode", input, "accessCode");
    // A new code signs the person out.
    heads[country] = await environment.server.signIn(accessCode);
    const phone = { width: 360, height: 740, ...more };
    return (await environment.visit(accessCode, path ?? `/table/${roundTableId}`, phone)).page;
  };
  return { ...meeting, personOf, visit, idOf: await idsByCode(environment.server, conferenceId) };
}
