import { randomUUID } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { participationIdOf, succeed } from "../support/structure-changes.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

describe("a corrected name", () => {
  it("is announced by its id, only where the person can be seen", async () => {
    const conference = await buildConference(server);
    const secretariat = await conference.as("secretariat");
    const africa = await openRoundTable(conference, "africa", ["head-zm"]);
    const participationId = await participationIdOf(await conference.as("head-ke"));
    const otherId = await participationIdOf(await conference.as("head-ca"));
    const rename = async (): Promise<void> => {
      for (const id of [otherId, participationId, participationId])
        await succeed(secretariat, "correctName", { participationId: id, name: "Amani Otieno" });
    };
    const selection = "... on PersonRenamedEvent { participationId actor { id } }";
    expect(await eventsDuring(africa, rename, selection, africa.heads.get("head-zm"))).toEqual([
      { __typename: "PersonRenamedEvent", participationId, actor: null },
    ]);
    expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
  });
});

describe("a refusal", () => {
  it("tells staff how to propose a text, and how to vote", async () => {
    const conference = await buildConference(server);
    const secretariat = await conference.as("secretariat");
    const africa = await openRoundTable(conference);
    const text = { agendaItemId: africa.agendaItemId, title: "Borders", text: "Share the data.", locale: "EN" };
    expect(await secretariat.mutate("proposeRecommendation", text)).toMatchObject({
      reason: "DELEGATIONS_ONLY",
      message: expect.stringContaining("isChairsText"),
    });
    expect(await secretariat.mutate("castVote", { ballotId: await openBallot(africa), choice: "FOR" })).toMatchObject({
      reason: "MAY_NOT_VOTE",
      message: expect.stringContaining("access code of a delegate"),
    });
  });

  it("tells only an administrator about continueAsSecretariat, whether the id exists or not", async () => {
    const conference = await buildConference(server);
    const administrator = await server.administrator();
    const known = await administrator.mutate("openConference", { conferenceId: conference.id });
    expect(known).toMatchObject({ code: "NOT_FOUND", message: expect.stringContaining("continueAsSecretariat") });
    const unknown = { conferenceId: randomUUID(), name: "Alps" };
    expect(await administrator.mutate("createRegion", unknown)).toEqual(known);
    const { message } = await (await conference.as("secretariat")).mutate("createRegion", unknown);
    expect(message).not.toContain("continueAsSecretariat");
  });
});
