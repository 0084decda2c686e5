import { expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { openConsultation } from "../support/consultation.js";
import { openRoundTable } from "../support/open-round-table.js";
import { adopt } from "../support/plenary.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, read } from "../support/structure.js";

const server = useServer();
const refusal = (nextCall: string) => ({ code: 1, err: expect.stringContaining(nextCall) });

async function arrange() {
  const { conference, conferenceId, secretariat } = await buildStructure(server, { series: "FINAL" });
  await change(secretariat, "changeConference", { conferenceId, workingLanguages: ["EN"] });
  const { number } = await read(secretariat, "conference", conferenceId, "number");
  const command = ["close-trail", "--conference", `${conference.series}/${number}`];
  return {
    conferenceId,
    secretariat,
    plenary: await openRoundTable(conference, "plenary"),
    closeTrail: (...flags: string[]) => runCommand(server, "admin", [...command, ...flags]),
    isClosed: async () => (await read(secretariat, "conference", conferenceId, "isTrailClosed")).isTrailClosed,
  };
}

it("close-trail is refused from the plenary's first adoption until the publication, and a dry run closes nothing", async () => {
  const { conferenceId, secretariat, plenary, closeTrail, isClosed } = await arrange();
  expect(await closeTrail("--dry-run")).toMatchObject({ code: 0, err: "" });
  await adopt(plenary);
  expect(await closeTrail()).toMatchObject(refusal("publishConclusions"));
  const recommendationIds = [plenary.recommendationId];
  await change(secretariat, "arrangeConclusions", {
    conferenceId,
    expectedVersion: 0,
    preamble: [],
    recommendationIds,
  });
  await change(secretariat, "publishConclusions", { conferenceId });
  expect(await closeTrail("--dry-run")).toMatchObject({ code: 0, err: "" });
  expect(await isClosed()).toBe(false);
});

it("close-trail waits for the close of a consultation", async () => {
  const { conferenceId, secretariat, closeTrail, isClosed } = await arrange();
  const consultationId = await openConsultation(secretariat, conferenceId);
  expect(await closeTrail()).toMatchObject(refusal("closeConsultation"));
  await change(secretariat, "closeConsultation", { consultationId });
  expect(await closeTrail()).toMatchObject({ code: 0, err: "" });
  expect(await isClosed()).toBe(true);
  expect(await closeTrail("--dry-run")).toMatchObject({ code: 1, err: expect.stringContaining("was closed before") });
});
