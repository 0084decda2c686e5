import { expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { openRoundTable } from "../support/open-round-table.js";
import { adopt } from "../support/plenary.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, read } from "../support/structure.js";

const server = useServer();
const WARNING = expect.stringMatching(/^Warning: the conclusions of \S+ are not published/);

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

it("a dry run of close-trail warns from the plenary's first adoption until the publication, and closes nothing", async () => {
  const { conferenceId, secretariat, plenary, closeTrail, isClosed } = await arrange();
  expect(await closeTrail("--dry-run")).toMatchObject({ code: 0, err: "" });
  await adopt(plenary);
  expect(await closeTrail("--dry-run")).toMatchObject({ code: 0, err: WARNING });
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

it("close-trail warns of unpublished conclusions, and closes the audit trail", async () => {
  const { plenary, closeTrail, isClosed } = await arrange();
  await adopt(plenary);
  expect(await closeTrail()).toMatchObject({ code: 0, err: WARNING });
  expect(await isClosed()).toBe(true);
  expect(await closeTrail("--dry-run")).toMatchObject({ code: 1, err: expect.stringContaining("was closed before") });
});
