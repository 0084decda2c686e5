import { describe, expect, it } from "@jest/globals";
import { saveSittings } from "../support/bilaterals.js";
import { eventually } from "../support/eventually.js";
import { noticesOf } from "../support/notices.js";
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
    const { sittings } = await read(secretariat, "roundTable", roundTableId, "sittings { isCancelled }");
    expect(sittings).not.toContainEqual({ isCancelled: false });
    const seats = await seatsAt(secretariat, roundTableId);
    expect(seats).toEqual(expect.arrayContaining(["AO", "CA", "KE", "ZM"]));
    expect(seats).not.toContain("NG");

    const watch = await followRoundTable(await conference.as("head-zm"), roundTableId);
    await openRoundTable(conference, name, ["head-zm", "head-ke", "head-ca"]);
    await eventually(() => JSON.stringify(watch.messages).includes("RoundTableOpenedEvent"));
    expect(await verifiedTrail(server, conferenceId)).toMatchObject({ findings: [] });
  });

  it("gets back the sittings that its reopening names, unless one has lost its room", async () => {
    const { conference, conferenceId, secretariat, tables } = await buildStructure(server);
    const roundTableId = tables.africa;
    const on = (day: number) => ({
      room: "Gallery",
      startsAt: `2019-04-${day}T05:00:00Z`,
      endsAt: `2019-04-${day}T06:00:00Z`,
    });
    const own = [10, 11].map((day) => ({ roundTableId, ...on(day) }));
    const [free, taken] = await saveSittings(secretariat, conference, own);
    await change(secretariat, "cancelRoundTable", { roundTableId, reason: "A storm" });
    const [other] = await saveSittings(secretariat, conference, [{ roundTableId: tables.americas, ...on(11) }]);
    const inputWith = (...restoreSittingIds) => ({ roundTableId, reason: "It has passed", restoreSittingIds });
    const versionNow = async () =>
      (await read(secretariat, "conference", conferenceId, "programmeVersion")).programmeVersion;
    const version = await versionNow();

    expect(await secretariat.mutate("reopenRoundTable", inputWith(other))).toMatchObject({ code: "NOT_FOUND" });
    const clash = await secretariat.mutate("reopenRoundTable", inputWith(free, taken));
    expect(clash.reason).toBe("VALUES_CONFLICT");
    expect(clash.objects.map(({ id }) => id).sort()).toEqual([taken, other].sort());
    const input = { ...inputWith(free, free), idempotencyKey: "reopening" };
    for (const _repeat of [1, 2]) await change(secretariat, "reopenRoundTable", input);

    const { sittings } = await read(secretariat, "roundTable", roundTableId, "sittings { id isCancelled }");
    expect(sittings.flatMap(({ id, isCancelled }) => (isCancelled ? [] : id))).toEqual([free]);
    expect(await versionNow()).toBe(version + 1);
    const [notice] = await noticesOf(await conference.as("head-zm"));
    expect(notice.sittings).toContainEqual({ room: "Gallery", isCancelled: false });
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
