/** A client that leaves out whatever it can plays a meeting to its end, and the records say what has happened. */
import { expect, it } from "@jest/globals";
import { isRequiredInputField } from "graphql";
import { recordOf } from "../support/drafting.js";
import { downloadRows } from "../support/files.js";
import { newSecret, visitor } from "../support/joining.js";
import { readNode } from "../support/breakout.js";
import { publishedSchema } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { attendedAt } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

/** What a step is about. The schema cannot require these fields, because each has an alternative. */
const SUBJECTS = {
  addStaff: ["isSecretariat"],
  askToJoin: ["secret"],
  moveIdea: ["topicId"],
  openBallot: ["amendmentId"],
  proposeAmendment: ["kind", "paragraphId", "text"],
  proposeRecommendation: ["text"],
};

function send(client, mutation, input, fields?) {
  const known = publishedSchema.getMutationType().getFields()[mutation].args[0].type.ofType.getFields();
  const optional = Object.keys(input).filter((name) => !isRequiredInputField(known[name]));
  expect(optional.filter((name) => !SUBJECTS[mutation]?.includes(name))).toEqual([]);
  return change(client, mutation, input, fields);
}

const create = async (client, mutation, input, type) =>
  (await send(client, mutation, input, `${type} { id }`))[type].id;

it("plays from an empty server to published conclusions, with a split, an amendment and a corrigendum", async () => {
  let chair, colleague, conferenceId, roundTableId, agendaItemId, africa, regionalId, endorsedId, paragraphId;
  const heads = {};
  const decide = async (subject, codes) => {
    const ballotId = await create(chair, "openBallot", subject, "ballot");
    const { mode } = await read(chair, "ballot", ballotId, "mode");
    if (mode !== "CONSENSUS")
      for (const code of codes) await send(heads[code], "castVote", { ballotId, choice: "FOR" });
    for (const mutation of ["closeBallot", "declareDecision"]) await send(chair, mutation, { ballotId });
    return (await read(chair, "ballot", ballotId, "decision { outcome presentCountAtClose }")).decision;
  };

  await step("five countries join, and four check in", async () => {
    const fields = "accessToken conference { id joining { code } } roundTable { id agendaItems { id } }";
    const started = await send(await server.administrator(), "startRoundTable", { title: "Stolen cars" }, fields);
    chair = server.client(started.accessToken);
    [conferenceId, roundTableId] = [started.conference.id, started.roundTable.id];
    agendaItemId = started.roundTable.agendaItems[0].id;
    const { code } = (await read(chair, "conference", conferenceId, "joining { code }")).joining;
    const secrets = ["ZM", "KE", "NG", "FR", "PE"].map((countryCode) => [countryCode, newSecret()]);
    for (const [countryCode, secret] of secrets)
      await send(visitor(server), "askToJoin", { code, countryCode, name: `Head of ${countryCode}`, secret });
    const { joinRequests } = await read(chair, "conference", conferenceId, "joinRequests { id }");
    await send(chair, "admitJoinRequests", { conferenceId, joinRequestIds: joinRequests.map(({ id }) => id) });
    for (const [countryCode, secret] of secrets) heads[countryCode] = await server.signIn(secret);
    for (const code of ["ZM", "KE", "FR"]) await send(heads[code], "checkIn", { roundTableId });
    const staff = { conferenceId, name: "Bo", isSecretariat: true };
    const participationId = await create(chair, "addStaff", staff, "participation");
    colleague = await server.signIn(
      (await send(chair, "issueAccessCode", { participationId }, "accessCode")).accessCode,
    );
    await send(chair, "openRoundTable", { roundTableId });
  });

  await step("Africa names its priority, and Nigeria, which has not checked in, takes part", async () => {
    const fields = "agendaItem { regionalItems { id breakout { id } roundTable { id region { code } } } }";
    const { regionalItems } = (await send(chair, "splitByRegion", { agendaItemId }, fields)).agendaItem;
    africa = regionalItems.find(({ roundTable }) => roundTable.region.code === "AFRICA");
    const breakoutId = africa.breakout.id;
    const idea = { breakoutId, kind: "CHALLENGE", locale: "EN", body: "Our ports have no scanners." };
    const ideaId = await create(heads.NG, "postIdea", idea, "idea");
    const topicIds = [];
    for (const title of ["Scanners", "Money"])
      topicIds.push(await create(chair, "createIdeaTopic", { breakoutId, title, locale: "EN" }, "topic"));
    await send(chair, "moveIdea", { ideaId, topicId: topicIds[0] });
    const rankingId = await create(chair, "openRanking", { breakoutId }, "ranking");
    for (const code of ["ZM", "NG"]) await send(heads[code], "namePriorities", { rankingId, topicIds: [topicIds[0]] });
    await send(chair, "closeRanking", { rankingId });
  });

  await step("it amends a text, and adopts it", async () => {
    const text = { agendaItemId: africa.id, title: "Ports", text: "Urges members to scan cars at ports." };
    const recommendationId = (regionalId = await create(heads.ZM, "proposeRecommendation", text, "recommendation"));
    await send(heads.NG, "sponsorRecommendation", { recommendationId });
    const fields = "currentVersion { paragraphs { paragraphId } }";
    [{ paragraphId }] = (await read(chair, "recommendation", regionalId, fields)).currentVersion.paragraphs;
    const words = { kind: "REPLACE", paragraphId, text: "Urges members to scan all crs at ports." };
    const amendment = { recommendationId, expectedVersion: 1, ...words };
    const amendmentId = await create(heads.KE, "proposeAmendment", amendment, "amendment");
    for (const subject of [{ recommendationId, amendmentId }, { recommendationId }])
      expect(await decide(subject, ["ZM", "KE", "NG"])).toEqual({ outcome: "ADOPTED", presentCountAtClose: 3 });
  });

  await step("the plenary endorses it, and a slip is corrected before the publication", async () => {
    await send(chair, "returnToPlenary", { agendaItemId });
    const fields = "recommendations { id currentVersion { paragraphs { paragraphId } } }";
    const [copy] = (await readNode(chair, agendaItemId, "AgendaItem", fields)).recommendations;
    const recommendationId = (endorsedId = copy.id);
    expect(await decide({ recommendationId }, ["ZM", "KE", "FR"])).toEqual({
      outcome: "ADOPTED",
      presentCountAtClose: 4,
    });
    const changes = [{ ...copy.currentVersion.paragraphs[0], text: "Urges members to scan all cars at ports." }];
    const corrigendum = { recommendationId, locale: "EN", reason: "A slip.", changes };
    const corrigendumId = await create(chair, "proposeCorrigendum", corrigendum, "corrigendum");
    await send(colleague, "confirmCorrigendum", { corrigendumId });
    const draft = { conferenceId, expectedVersion: 0, recommendationIds: [endorsedId], preamble: [] };
    await send(chair, "arrangeConclusions", draft);
    await send(chair, "publishConclusions", { conferenceId });
  });

  await step("the records are true", async () => {
    const corrected = "Urges members to scan all cars at ports.";
    const { conclusions } = await read(heads.PE, "conference", conferenceId, "conclusions { title text }");
    expect(conclusions).toEqual([{ title: "Ports", text: corrected }]);
    expect(await read(heads.PE, "recommendation", endorsedId, "state text currentVersion { text }")).toEqual({
      state: "ENDORSED",
      text: corrected,
      currentVersion: { text: corrected.replace("cars", "crs") },
    });
    expect(await attendedAt(chair, { roundTableId: africa.roundTable.id })).toBe("KE NG ZM");
    expect(await attendedAt(chair, { roundTableId })).toBe("FR KE NG ZM");
    expect((await recordOf(chair, roundTableId)).join(" ")).toContain("4 of 5 member delegations attended.");
    expect(await downloadRows(chair, "priorities", roundTableId)).toMatchObject([
      { topic: "Scanners", rank: "1", count: "2" },
      { topic: "Money", rank: "", count: "0" },
    ]);
    const { data } = await chair.send(`{ recount(conferenceId: "${conferenceId}") { decisionCount isConsistent } }`);
    expect(data.recount).toEqual({ decisionCount: 3, isConsistent: true });
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  });
});
