import type { Client } from "./client.js";
import type { TestConference } from "./conference.js";
import { delegationsOf } from "./delegations.js";
import type { TestServer } from "./server.js";

type Send = (client: Client, mutation: string, input: object, result?: string) => Promise<string>;

/** Sends `text` in every text field of the mutations of the structure. The usual round tables and rules stay usable. */
export async function sendStructureTexts(
  server: TestServer,
  conference: TestConference,
  send: Send,
  text: string,
): Promise<void> {
  const secretariat = await conference.as("secretariat");
  const conferenceId = conference.id;
  const translations = [{ locale: "FR", text }];
  const titles = { title: text, titleTranslations: translations };
  const details = { ...titles, theme: text, city: text };
  await send(await server.administrator(), "createConference", { ...details, secretariatName: text });
  await send(secretariat, "changeConference", { conferenceId, ...details, seriesTitle: text });
  const names = { name: text, nameTranslations: translations };
  const regionId = await send(secretariat, "createRegion", { conferenceId, ...names }, "region");
  await send(secretariat, "changeRegion", { regionId, ...names });
  const country = { names: translations, bureau: text };
  const delegations = [
    { countryCode: "AW", regionId, ...country, roundTableIds: [] },
    { organisation: text, roundTableIds: [] },
  ];
  await send(secretariat, "addDelegations", { conferenceId, delegations });
  const added = await delegationsOf(secretariat, conference);
  await send(secretariat, "changeDelegation", { delegationId: added.get("aw")!.id, ...country });
  await send(secretariat, "changeDelegation", { delegationId: added.get("org")!.id, organisation: text });
  await send(secretariat, "addStaff", { conferenceId, name: text, isCredentialsOfficer: true });

  const roundTableId = await send(secretariat, "createRoundTable", { conferenceId, ...titles }, "roundTable");
  await send(secretariat, "changeRoundTable", { roundTableId, ...titles });
  const agendaItemId = await send(secretariat, "addAgendaItem", { roundTableId, ...titles }, "agendaItem");
  await send(secretariat, "changeAgendaItem", { agendaItemId, ...titles });
  for (const mutation of ["openRoundTable", "closeRoundTable"]) await send(secretariat, mutation, { roundTableId });
  await send(secretariat, "closeConference", { conferenceId });
  await send(secretariat, "reopenConference", { conferenceId, reason: text });
  await send(secretariat, "reopenRoundTable", { roundTableId, reason: text });

  const majorities = [
    { name: "THREE_QUARTERS", numerator: 3, denominator: 4, base: "CAST", isStrict: false, citation: text },
  ];
  const citations = [{ topic: "quorum", citation: text }];
  await send(secretariat, "changeRules", { conferenceId, title: text, citation: text, majorities, citations });
}
