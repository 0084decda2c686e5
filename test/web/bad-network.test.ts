// Covers: clients/sdk/ live/ features/drafting/ pages/hall/
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { volume } from "../support/quick.mjs";
import { readSeed } from "../support/seed.js";
import { SeededRandom } from "../support/seeded-random.js";
import { Devices } from "./bad-network/devices.js";
import { Sitting } from "./bad-network/sitting.js";
import type { Trap } from "./bad-network/wifi.js";
import { DraftingRoundTable } from "./drafting-round-table.js";
import { describeInBrowser, eventually, openEnvironment, type TestEnvironment } from "./environment.js";

const SEED = readSeed({ variable: "NETWORK_SEED" });
const BURSTS = Number(process.env["NETWORK_BURSTS"] ?? volume({ full: 14, quick: 1 }));
// Each burst takes one of the agenda items.
if (!Number.isInteger(BURSTS) || BURSTS < 0 || BURSTS > 17)
  throw new Error("NETWORK_BURSTS must be a whole number from 0 to 17. For more, run several seeds.");

describeInBrowser("pages in a bad network", () => {
  const random = new SeededRandom(SEED);
  const buttonsSeen = new Set<string>();
  let environment: TestEnvironment;
  let devices: Devices;
  let sitting: Sitting;
  beforeAll(async () => {
    environment = await openEnvironment();
    const room = await DraftingRoundTable.open(environment);
    sitting = new Sitting(room, random);
    await sitting.nextItem();
    await sitting.proposeText();
    await sitting.comment();
    devices = new Devices(environment);
    await devices.open(room.table.demo);
  });
  afterAll(() => devices?.close());
  afterAll(() => environment?.close());

  async function burst(title: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
      const problems = [...(await devices.compare()), ...wrongWords()];
      if (problems.length > 0) throw new Error(problems.join("\n"));
    } catch (cause) {
      throw new Error(`NETWORK_SEED=${SEED} NETWORK_BURSTS=${BURSTS} failed in “${title}”.`, { cause });
    }
  }

  const wrongWords = (): string[] =>
    devices.all.flatMap(({ name, sightings }) =>
      sightings.splice(0).flatMap(({ buttons, subject, terms }) => {
        if (terms.length > 0) buttonsSeen.add(buttons);
        const right = sitting.termUnder.get(subject);
        if (right && terms.every((term) => term === right)) return [];
        return `${name}: ${buttons} buttons for ${subject} stood beside ${terms.join(" and ")}, not ${right}`;
      }),
    );

  /** Sets a trap on all devices. Those of the role must run into it because of the work. */
  async function withTrap(trap: Trap, role: string, work: () => Promise<unknown>): Promise<void> {
    for (const { wifi } of devices.all) wifi.setTrap(trap);
    await work();
    const named = devices.all.filter((device) => device.role.name === role);
    await eventually(`a ${trap.request} of the ${role}`, async () => named.every(({ wifi }) => !wifi.hasTrap));
  }

  async function causeRandomFaults(): Promise<void> {
    for (const { wifi } of devices.all) {
      if (random.maybe(0.02)) wifi.cut();
      if (random.maybe(0.04)) wifi.setTrap({ request: "query", fault: random.pick(["cut", "no answer"]) });
    }
    await sleep(random.int(0, 200));
  }

  async function draft(): Promise<void> {
    await sitting.proposeText();
    await sitting.startDrafting();
    for (let left = random.int(1, 2); left > 0; left -= 1) await sitting.amend().then(() => sitting.agree());
  }

  async function vote(on: "text" | "amendment"): Promise<void> {
    await draft();
    if (on === "amendment") await sitting.amend();
    const ballotId = await sitting.openVote(on);
    if (random.maybe()) await sitting.finishVote(ballotId);
  }

  const activities = Object.entries({
    "speakers and a straw poll": () => sitting.hearSpeakers().then(() => sitting.holdStrawPoll()),
    "drafting with comments": () => draft().then(() => sitting.amend().then(() => sitting.comment())),
    "a vote on an amendment": () => vote("amendment"),
    "a breakout": () => sitting.holdBreakout(),
    "a vote on a text": () => vote("text"),
    "a presentation": () => sitting.holdPresentation(),
    "comments and speakers": () =>
      sitting.proposeText().then(() => sitting.comment().then(() => sitting.hearSpeakers())),
  });

  it("equal freshly loaded pages after each burst, and have buttons only beside the words in question", async () => {
    await burst("a cut during the download of the hall screen when drafting begins", async () => {
      await withTrap({ request: "script", fault: "cut" }, "hall", () => devices.reload("hall"));
      await sitting.startDrafting();
      await sitting.amend();
    });
    await burst("a query without an answer during drafting", async () => {
      await withTrap({ request: "query", fault: "no answer" }, "facilitator", () => sitting.agree());
      await sitting.amend();
      await sitting.comment();
    });
    await burst("cuts during the queries after an agreement and after the opening of a vote", async () => {
      await withTrap({ request: "query", fault: "cut" }, "facilitator", () => sitting.agree());
      await withTrap({ request: "query", fault: "cut" }, "hall", () => sitting.openVote("text"));
    });
    await burst("a script without an answer when a presentation begins", async () => {
      await sitting.nextItem();
      await withTrap({ request: "script", fault: "no answer" }, "hall", () => devices.reload("hall"));
      await sitting.holdPresentation();
    });
    await burst("a restart during a breakout", async () => {
      await sitting.nextItem();
      await Promise.all([sitting.holdBreakout(), devices.restartNode()]);
    });
    sitting.pause = causeRandomFaults;
    for (let index = 0; index < BURSTS; index += 1) {
      const [title, activity] = activities[index % activities.length]!;
      await burst(`random burst ${index + 1}: ${title}`, async () => {
        for (const { wifi } of devices.all) wifi.slowDown(random.int(0, 2 ** 30));
        await sitting.nextItem();
        await Promise.all([random.maybe(0.15) && devices.restartNode(), activity()]);
      });
    }
    expect([...buttonsSeen].sort()).toEqual(["position", "vote"]);
  }, 1_800_000);
});
