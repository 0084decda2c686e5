import { beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { participationOf } from "../support/delegations.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, outcomeOf, seatsAt } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

describe("an API token with the scope STRUCTURE", () => {
  const server = useServer();
  let scene: Awaited<ReturnType<typeof buildStructure>>;
  let conferenceId: string, program: Client;
  beforeEach(async () => {
    scene = await buildStructure(server);
    ({ conferenceId } = scene);
    const input = { conferenceId, name: "Registration", scopes: ["STRUCTURE", "DELEGATES"] };
    program = server.client((await change(scene.secretariat, "createApiToken", input, "token")).token);
  });
  const send = (mutation: string, input: object): Promise<string> => outcomeOf(program, mutation, input);
  const add = (delegation: object): Promise<string> =>
    send("addDelegations", { conferenceId, delegations: [delegation] });
  const move = (delegationId: string): Promise<string> =>
    send("changeDelegation", { delegationId, regionId: scene.regions.americas });

  it("changes regions, delegations and titles", async () => {
    const regionId = (await change(program, "createRegion", { conferenceId, name: "Pacific" }, "region { id }")).region
      .id;
    await change(program, "changeRegion", { regionId, name: "Oceania" });
    await change(program, "removeRegion", { regionId });
    const mali = { conferenceId, delegations: [{ countryCode: "ML", regionId: scene.regions.africa }] };
    const [{ id }] = (await change(program, "addDelegations", mali, "delegations { id }")).delegations;
    expect(await move(id)).toBe("OK");
    expect(await seatsAt(program, scene.tables.americas)).toContain("ML");
    await change(program, "changeDelegation", { delegationId: scene.idOf("zm"), bureau: "Lusaka" });
    await change(program, "changeRoundTable", { roundTableId: scene.tables.africa, title: "Africa today" });
    await change(program, "changeConference", { conferenceId, title: "New title", theme: "Borders" });
    await change(program, "withdrawDelegation", { delegationId: scene.idOf("zm") });
    expect(await add({ countryCode: "ZM", regionId: scene.regions.africa })).toBe("OK");
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  });

  it("moves no country whose people could get in", async () => {
    const delegationId = scene.idOf("zm");
    const delegates = await server.sql("SELECT id FROM delegate WHERE delegation_id = $1", [delegationId]);
    expect(await move(delegationId)).toBe("WOULD_ADMIT_PEOPLE");
    for (const { id } of delegates) await change(program, "withdrawDelegate", { delegateId: id });
    expect(await move(delegationId)).toBe("OK");
  });

  it("brings back no delegation with a former delegate who can sign in", async () => {
    const participationId = await participationOf(await scene.conference.as("head-zm"));
    await change(program, "withdrawDelegation", { delegationId: scene.idOf("zm") });
    await change(scene.secretariat, "appointCredentialsOfficer", { participationId });
    await change(scene.secretariat, "issueAccessCode", { participationId });
    expect(await add({ countryCode: "ZM", regionId: scene.regions.africa })).toBe("WOULD_ADMIT_PEOPLE");
  });

  it("withdraws no delegation with a member of the staff", async () => {
    const participationId = await participationOf(await scene.conference.as("head-zm"));
    await change(scene.secretariat, "appoint", {
      participationId,
      roundTableId: scene.tables.africa,
      role: "RAPPORTEUR",
    });
    expect(await send("withdrawDelegation", { delegationId: scene.idOf("zm") })).toBe("PERSON_IS_STAFF");
  });

  it("changes no seats, staff, rules or dates", async () => {
    expect(await add({ organisation: "Europol", roundTableIds: [scene.tables.africa] })).toBe("FIELD_NOT_IN_SCOPE");
    expect(await send("changeConference", { conferenceId, endsOn: "2999-01-01" })).toBe("FIELD_NOT_IN_SCOPE");
    for (const [mutation, input] of Object.entries({
      changeSeats: { roundTableId: scene.tables.africa },
      createRoundTable: { conferenceId, title: "Panel" },
      addStaff: { conferenceId, name: "Eve" },
      changeRules: { conferenceId },
    }))
      await expect(send(mutation, input)).rejects.toThrow("FORBIDDEN");
  });
});
