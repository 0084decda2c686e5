import { describe, expect, it } from "@jest/globals";
import { eventually } from "../support/eventually.js";
import { followRoundTable, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, outcomeOf, read, seatsAt } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";
import { endCodesOf } from "../support/viewers.js";

const server = useServer();

describe("a cancelled round table", () => {
  it.each(["plenary", "africa"] as const)("meets after it is reopened, with today's delegations: %s", async (name) => {
    const { conference, conferenceId, secretariat, tables, regions, idOf } = await buildStructure(server);
    const roundTableId = tables[name];
    const chair = await conference.as(`facilitator-${name}`);
    await change(chair, "cancelRoundTable", { roundTableId, reason: "A storm" });
    const delegations = [{ countryCode: "AO", regionId: regions.africa }];
    await change(secretariat, "addDelegations", { conferenceId, delegations });
    await change(secretariat, "changeDelegation", { delegationId: idOf("ca"), regionId: regions.africa });
    await change(secretariat, "withdrawDelegation", { delegationId: idOf("ng") });

    const input = { roundTableId, reason: "It has passed" };
    expect(await outcomeOf(chair, "reopenRoundTable", input)).toBe("SECRETARIAT_ONLY");
    const { roundTable } = await change(secretariat, "reopenRoundTable", input, "roundTable { state }");
    expect(roundTable.state).toBe("SCHEDULED");
    const seats = await seatsAt(secretariat, roundTableId);
    expect(seats).toEqual(expect.arrayContaining(["AO", "CA", "KE", "ZM"]));
    expect(seats).not.toContain("NG");

    const watch = await followRoundTable(await conference.as("head-zm"), roundTableId);
    await openRoundTable(conference, name, ["head-zm", "head-ke", "head-ca"]);
    await eventually(() => JSON.stringify(watch.messages).includes("RoundTableOpenedEvent"));
    expect(await verifiedTrail(server, conferenceId)).toMatchObject({ findings: [] });
  });

  it("returns to running subscriptions of the conference, and makes clients with an earlier cursor reload", async () => {
    const { conferenceId, secretariat, tables } = await buildStructure(server);
    const roundTableId = tables.africa;
    const { liveCursors } = await read(secretariat, "conference", conferenceId, "liveCursors");
    const { liveCursor } = await read(secretariat, "roundTable", roundTableId, "liveCursor");
    const watch = secretariat.subscribe(
      `subscription C($id: ID!, $after: [String!]) {
        conferenceEvents(conferenceId: $id, after: $after, filterBy: { kinds: [ROUND_TABLE_CANCELLED, ROUND_TABLE_REOPENED] }) { __typename } }`,
      { id: conferenceId, after: liveCursors },
    );
    const steps = ["cancelRoundTable", "reopenRoundTable", "cancelRoundTable", "reopenRoundTable"];
    for (const [index, mutation] of steps.entries()) {
      await change(secretariat, mutation, { roundTableId, reason: "The weather" });
      await watch.until(index + 1);
    }
    const both = ["RoundTableCancelledEvent", "RoundTableReopenedEvent"];
    expect(watch.messages.map(({ data }) => data.conferenceEvents.__typename)).toEqual([...both, ...both]);

    const resumed = secretariat.subscribe(
      "subscription R($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { seq } }",
      { id: roundTableId, after: liveCursor },
    );
    expect(await endCodesOf(resumed)).toEqual(["EPOCH_CHANGED"]);
  });
});
