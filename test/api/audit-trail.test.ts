import { beforeAll, describe, expect, it } from "@jest/globals";
import { compactVerify, importJWK } from "jose";
import { waitForCompleteTrail } from "../support/verified-trail.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { exampleOperations } from "../support/operations.js";
import { openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const textOf = (name: string): string => exampleOperations.find((one) => one.name === name)!.text;

describe("the audit trail of a conference", () => {
  const server = useServer();
  let conference: TestConference;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 2 });
    await openRoundTable(conference);
    await waitForCompleteTrail(server, conference.id);
  });

  it("cannot be found by people of other conferences", async () => {
    const other = await buildConference(server, { number: 2, africanDelegations: 1 });
    const outsider = await other.as("secretariat");
    const { data } = await outsider.send(textOf("TrailHead"), { conferenceId: conference.id });
    expect(data.conference).toBeNull();
  });

  it("shows its signed head to all participants, who can verify it with the public key", async () => {
    const delegate = await conference.as("head-zm");
    const { data } = await delegate.send(textOf("TrailHead"), { conferenceId: conference.id });
    const { head, lagSeconds } = data.conference.trail;
    const { payload, protectedHeader } = await compactVerify(head.jws, await importJWK(data.trailKey, "EdDSA"));
    expect(protectedHeader).toMatchObject({ typ: "rotunda-head+jws", alg: "EdDSA" });
    expect(JSON.parse(Buffer.from(payload).toString())).toMatchObject({
      scope: conference.id,
      number: head.number,
      hash: head.hash,
    });
    expect(head.short.replaceAll(" ", "")).toBe(head.hash.slice(0, 16));
    expect(lagSeconds).toBe(0);
  });

  it("lists its entries only to the secretariat, without their contents", async () => {
    const variables = { conferenceId: conference.id, first: 2 };
    for (const ref of ["head-zm", "facilitator-africa", "observer-africa"]) {
      const { data } = await (await conference.as(ref)).send(textOf("TrailEntries"), variables);
      expect(data).toMatchObject({ conference: { trail: { entries: null } } });
    }
    const secretariat = await conference.as("secretariat");
    const first = (await secretariat.send(textOf("TrailEntries"), variables)).data.conference.trail.entries;
    expect(first.edges).toMatchObject([
      { node: { number: 0, kind: "TRAIL_BEGUN", by: null } },
      { node: { number: 1 } },
    ]);
    const after = first.pageInfo.endCursor as string;
    const next = (await secretariat.send(textOf("TrailEntries"), { ...variables, after })).data.conference.trail
      .entries;
    expect(next.edges[0].node.number).toBe(2);
  });

  it("contains the mutations on the conference itself, and the people who sent them", async () => {
    const secretariat = await conference.as("secretariat");
    const [person] = await server.sql<{ id: string }>(
      "SELECT id FROM participation WHERE conference_id = $1 AND display_name = 'Head of KE'",
      [conference.id],
    );
    await secretariat.mutate("issueAccessCode", { participationId: person!.id });
    await secretariat.mutate("appointCredentialsOfficer", { participationId: person!.id });
    await waitForCompleteTrail(server, conference.id);
    const rows = await server.sql(
      "SELECT kind, by IS NOT NULL AS known FROM trail_entry WHERE topic_id = $1 ORDER BY number",
      [conference.id],
    );
    expect([rows[0], ...rows.slice(-2)]).toEqual([
      { kind: "CONFERENCE_LOADED", known: true },
      { kind: "ACCESS_CODE_ISSUED", known: true },
      { kind: "CREDENTIALS_OFFICER_APPOINTED", known: true },
    ]);
  });

  it("can only be appended to", async () => {
    const own = `WHERE scope_id = '${conference.id}'`;
    for (const statement of [
      `UPDATE trail_entry SET kind = 'X' ${own}`,
      `DELETE FROM trail_entry ${own}`,
      "TRUNCATE trail_entry CASCADE",
      `UPDATE trail_head SET signed = 'X' ${own}`,
      `DELETE FROM trail_head ${own}`,
    ])
      await expect(server.sql(statement)).rejects.toThrow(/append-only/);
  });
});
