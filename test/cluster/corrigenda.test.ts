// Covers: domain/corrigenda/ features/corrigenda/
import { expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import {
  adoptWithSlip,
  issueCorrigendum,
  MONTHS,
  proposeCorrigendum,
  publishConclusions,
} from "../support/corrigenda.js";
import { participationOf } from "../support/delegations.js";
import { planAction } from "../support/follow-up.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

const server = useServer({ DEMO: "off" });

/** Holds a plenary that publishes one conclusion. */
async function meet() {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  const textId = await adoptWithSlip(conference, plenary);
  await publishConclusions(conference, [textId]);
  const [secretariat, head] = [await conference.as("secretariat"), plenary.heads.get("head-zm")!];
  return { conference, chair: plenary.chair, plenaryId: plenary.id, secretariat, head, textId };
}

it("corrigenda change neither the adopted text nor its hashes", async () => {
  const { conference, chair, secretariat, head, textId } = await meet();
  const query = `{ recommendation(id: "${textId}") { versions { title text hash paragraphsHash texts { text } } }
    conference(id: "${conference.id}") { conclusionsDocument { hash text items { title texts { text } } } } }`;
  const read = () => head.send(query);
  const before = await read();
  expect(before.errors).toBeUndefined();
  expect(JSON.stringify(before)).toMatch(/three months.*"hash":"[0-9a-f]{64}"/);
  await issueCorrigendum(secretariat, chair, textId, { ...MONTHS, title: "Les réponses" });
  await issueCorrigendum(chair, secretariat, textId, { words: ["three", "two"], title: "Answers" });
  expect(await read()).toEqual(before);
});

it("a corrected title is on the agenda of the next edition", async () => {
  const { conference, chair, plenaryId, secretariat, head, textId } = await meet();
  await planAction(head, textId, "Reply.");
  await issueCorrigendum(chair, secretariat, textId, { title: "Answers" });
  await expectSuccess(chair.mutate("closeRoundTable", { roundTableId: plenaryId }));
  await expectSuccess(secretariat.mutate("closeConference", { conferenceId: conference.id }));
  const { data } = await (await server.administrator()).send("{ lastEditions }");
  const files = data.lastEditions.map((file: string) => JSON.parse(file));
  const { roundTables } = files.find(({ series }: any) => series.code === conference.series);
  expect(roundTables.flatMap(({ agenda }: any) => agenda)).toContainEqual(
    expect.objectContaining({ title: "Answers", titles: expect.objectContaining({ fr: "Réponses" }) }),
  );
});

it("close-trail ends corrigenda with their notices, and people and the conference can still be erased", async () => {
  const { conference, chair, plenaryId, secretariat, textId } = await meet();
  const [{ number }] = await server.sql("SELECT number FROM conference WHERE id = $1", [conference.id]);
  const admin = (command: string, ...more: string[]) =>
    runCommand(server, "admin", [command, "--conference", `${conference.series}/${number}`, ...more]);
  await issueCorrigendum(secretariat, chair, textId, MONTHS);
  const corrigendumId = await proposeCorrigendum(chair, textId);
  await expectSuccess(chair.mutate("closeRoundTable", { roundTableId: plenaryId }));
  await expectSuccess(secretariat.mutate("closeConference", { conferenceId: conference.id }));
  expect(await noticesOf(secretariat)).toHaveLength(1);
  await waitForCompleteTrail(server, conference.id);
  expect(await admin("close-trail")).toMatchObject({ code: 0 });
  expect(await secretariat.mutate("confirmCorrigendum", { corrigendumId })).toMatchObject({ reason: "TRAIL_CLOSED" });
  expect(await noticesOf(secretariat)).toEqual([]);

  await expectSuccess(secretariat.mutate("anonymisePerson", { participationId: await participationOf(chair) }));
  const { data } = await secretariat.send(`{ recommendation(id: "${textId}") { corrigenda { confirmedBy } } }`);
  expect(data.recommendation.corrigenda).toEqual([{ confirmedBy: expect.not.stringContaining("Facilitator") }]);
  expect(await verifiedTrail(server, conference.id)).toMatchObject({ closed: true, findings: [] });
  const code = /--confirm (\w+)/.exec((await admin("delete-conference")).out)![1]!;
  expect(await admin("delete-conference", "--confirm", code)).toMatchObject({ code: 0, err: "" });
  expect(await server.sql("SELECT FROM corrigendum WHERE recommendation_id = $1", [textId])).toEqual([]);
});
