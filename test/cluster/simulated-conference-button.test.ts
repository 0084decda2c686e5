// Covers: extensions/rehearsal/ clients/rehearsal/
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { exampleOperations } from "../support/operations.js";

const textOf = (name: string): string => exampleOperations.find((one) => one.name === name)!.text;
const send = async (who: Client, name: string, input: object = {}): Promise<any> => {
  const { data, errors } = await who.send(textOf(name), { input }, name);
  expect(errors).toBeUndefined();
  return Object.values(data)[0];
};
const SMALL = { delegationCount: 5, speed: 50, seed: 2, agendaItemsPerRoundTable: 1 };
const UNKNOWN_ID = "018f0000-0000-7000-8000-000000000000";

describe("startRehearsal and stopRehearsal", () => {
  const server = useServer({ DEMO: "on" });
  let secretariat: Client;
  let admin: Client;
  beforeAll(async () => {
    secretariat = await server.signIn("demo-secretariat");
    admin = await server.signIn("demo-admin");
  });

  const until = async (wanted: (rehearsal: any) => boolean, seconds = 20): Promise<any> => {
    for (let turn = 0; turn < seconds * 10; turn += 1) {
      const rehearsal = await send(admin, "Rehearsal");
      if (wanted(rehearsal)) return rehearsal;
      await sleep(100);
    }
    throw new Error(`The expected state was not reached: ${JSON.stringify(await send(admin, "Rehearsal"))}`);
  };

  it("are only for administrators and the secretariat of a demo conference", async () => {
    const other = await buildConference(server, { series: "OTHER" });
    const people = ["demo-delegate-zm", "demo-facilitator-africa", "demo-credentials-officer"].map((code) =>
      server.signIn(code),
    );
    for (const who of [...(await Promise.all(people)), await other.as("secretariat")]) {
      expect(await who.mutate("startRehearsal", SMALL)).toMatchObject({ code: "NOT_ENTITLED", reason: "DEMO_ONLY" });
      expect(await send(who, "StopRehearsal", { rehearsalId: UNKNOWN_ID })).toMatchObject({ code: "NOT_ENTITLED" });
    }
    expect(await send(admin, "Rehearsal")).toBeNull();
  });

  it.each([
    ["delegationCount", 4],
    ["delegationCount", 197],
    ["speed", 0],
    ["speed", 51],
    ["seed", -1],
    ["agendaItemsPerRoundTable", 9],
  ])("reject %s = %i with an explanation", async (field, value) => {
    expect(await send(admin, "StartRehearsal", { ...SMALL, [field]: value })).toMatchObject({
      code: "INVALID_INPUT",
      message: expect.stringContaining(`${field} must be a whole number from`),
    });
    expect(await send(admin, "Rehearsal")).toBeNull();
  });

  it("play a conference in another process, report the progress, and stop it", async () => {
    const { rehearsal } = await send(secretariat, "StartRehearsal", SMALL);
    expect(rehearsal).toMatchObject({ ...SMALL, state: "RUNNING", mutationCount: 0, endedAt: null, conference: null });
    expect(await send(admin, "StartRehearsal", SMALL)).toMatchObject({ code: "INVALID_STATE" });
    const running = await until(({ message }) => message.includes("takes up"));
    expect(running).toMatchObject({ id: rehearsal.id, state: "RUNNING", errorCount: 0 });
    expect(running.conference).toMatchObject({ state: "IN_SESSION", series: { code: "REHEARSAL" } });
    expect(running.progress).toBeGreaterThan(0);
    expect(running.mutationCount).toBeGreaterThan(5);
    const chair = running.access.find(({ role }: any) => role === "Facilitator, PLEN");
    expect(
      (await (await server.signIn(chair.accessCode as string)).run("Me")).data.viewer.facilitatedRoundTables,
    ).toHaveLength(1);

    expect(await send(admin, "StopRehearsal", { rehearsalId: UNKNOWN_ID })).toMatchObject({ code: "NOT_FOUND" });
    const stopped = (await send(admin, "StopRehearsal", { rehearsalId: rehearsal.id })).rehearsal;
    expect(stopped).toMatchObject({ state: "STOPPED", errorCount: 0, message: "It was stopped." });
    expect(stopped.endedAt).not.toBeNull();
    const { mutationCount } = stopped;
    await sleep(500);
    expect(await send(secretariat, "Rehearsal")).toMatchObject({ state: "STOPPED", mutationCount });
    expect(await send(secretariat, "StopRehearsal", { rehearsalId: rehearsal.id })).toMatchObject({
      code: "INVALID_STATE",
    });
  });

  it("hide the simulated conference and its access codes from other people", async () => {
    for (const code of ["demo-delegate-zm", "demo-observer"])
      expect(await send(await server.signIn(code), "Rehearsal")).toBeNull();
  });

  it("can be used again afterwards, and the process ends with the server", async () => {
    const { rehearsal } = await send(admin, "StartRehearsal", { ...SMALL, seed: 3 });
    expect(rehearsal.state).toBe("RUNNING");
    await until(({ conference }) => conference !== null);
    // afterAll closes the app. If the process did not end, the test run would not end either.
  });
});

describe("a server without demo data", () => {
  const server = useServer();

  it("refuses simulated conferences, also to an administrator", async () => {
    const administrator = await server.administrator();
    const refusal = { code: "REHEARSAL_UNAVAILABLE" };
    expect(await administrator.mutate("startRehearsal", SMALL)).toMatchObject(refusal);
    expect(await administrator.mutate("stopRehearsal", { rehearsalId: "1" })).toMatchObject(refusal);
    expect(await administrator.send("{ rehearsal { id } }")).toEqual({ status: 200, data: { rehearsal: null } });
  });
});
