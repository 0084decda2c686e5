import { expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { adoptWithSlip, publishConclusions } from "../support/corrigenda.js";
import { delegationIdOf, recordOf, replaceWords } from "../support/drafting.js";
import { docxFooter } from "../support/file-contents.js";
import { downloadRows } from "../support/files.js";
import { openRoundTable } from "../support/open-round-table.js";
import { bytesOf, linesOf } from "../support/records.js";
import { useServer } from "../support/server.js";
import { declare, openMeeting, proposeText, voteFor } from "../support/split.js";
import { change, read, signInAs } from "../support/structure.js";

const server = useServer();

async function openRoom(countries = "KE ZM PE CL") {
  const meeting = await openMeeting(server, countries);
  const { chair, heads, agendaItemId, roundTableId } = meeting;
  await change(chair, "takeUpAgendaItem", { agendaItemId });
  return {
    ...meeting,
    propose: (code: string, title: string) => proposeText(heads[code]!, meeting as any, title),
    for: async (code: string) => ({ onBehalfOfId: await delegationIdOf(heads[code]!) }),
    /** Returns what the record adds to the title of a text. */
    about: async (title: string) =>
      (await recordOf(chair, roundTableId))
        .find((text) => text.includes(`“${title}”`))!
        .split(/”(?:, was drafted)?\. ?/)[1],
    ask: async (input: object): Promise<string> =>
      (await change(chair, "openBallot", input, "ballot { id }")).ballot.id,
  };
}

it("marks the votes that were said aloud and count, for those who may see them", async () => {
  const room = await openRoom();
  const { chair, heads, conferenceId, roundTableId } = room;
  const staff = { conferenceId, name: "Bo", appointments: [{ roundTableId, role: "VICE_CHAIR" }] };
  const { participation } = await change(chair, "addStaff", staff, "participation { id }");
  const second = await signInAs(server, chair, participation.id);
  const ballotId = await room.ask({ recommendationId: await room.propose("ZM", "Ports"), tallyVisibility: "TURNOUT" });
  for (const [code, end] of [
    ["KE", "confirmReadIn"],
    ["PE", "rejectReadIn"],
    ["CL", "confirmReadIn"],
  ] as const) {
    const delegationId = await delegationIdOf(heads[code]!);
    const [{ id: delegateId }] = await server.sql("SELECT id FROM delegate WHERE delegation_id = $1", [delegationId]);
    const { readIn } = await change(chair, "proposeReadIn", { ballotId, delegateId, choice: "FOR" }, "readIn { id }");
    await change(second, end, { readInId: readIn.id });
  }
  await change(heads["PE"]!, "castVote", { ballotId, choice: "FOR" });
  await change(heads["CL"]!, "changeVote", { ballotId, choice: "AGAINST" });
  await change(chair, "closeBallot", { ballotId });
  const reader = heads["ZM"]!;
  const entered = async () =>
    (await downloadRows(reader, "ballot-result", ballotId)).filter(({ record }: any) => record === "ENTERED_BY_STAFF");
  expect(await entered()).toEqual([]);
  expect(
    [await linesOf(reader, "ballot-result", ballotId), ...(await recordOf(reader, roundTableId))].join(),
  ).not.toContain("aloud");

  await change(chair, "declareDecision", { ballotId });
  expect(await entered()).toMatchObject([{ country_code: "KE" }]);
  expect(await linesOf(reader, "ballot-result", ballotId)).toContain(
    "Yes (2)\nKenya (said aloud, entered by staff), Peru\nNo (1)\nChile\n",
  );
  expect(await recordOf(reader, roundTableId)).toContainEqual(
    expect.stringMatching(/0 abstaining\. Votes said aloud and entered by staff: Kenya\.$/),
  );
});

it("names the proposer and the sponsors of a text, also when they change", async () => {
  const room = await openRoom();
  const { chair, heads } = room;
  const recommendationId = await room.propose("ZM", "Ports");
  expect(await room.about("Ports")).toBe("Proposer: Zambia.");
  for (const code of ["KE", "CL"]) await change(heads[code]!, "sponsorRecommendation", { recommendationId });
  for (const name of ["sponsorRecommendation", "withdrawSponsorship"])
    await change(chair, name, { recommendationId, ...(await room.for("PE")) });
  expect(await room.about("Ports")).toBe("Proposer: Zambia. Sponsors: Zambia, Kenya, Chile.");

  await change(heads["ZM"]!, "withdrawSponsorship", { recommendationId });
  await change(chair, "withdrawDelegation", { delegationId: await delegationIdOf(heads["CL"]!) });
  expect(await room.about("Ports")).toBe("Proposer: Kenya, in place of Zambia. Former sponsors: Zambia, Chile.");

  await change(heads["PE"]!, "withdrawRecommendation", { recommendationId: await room.propose("PE", "Roads") });
  expect(await room.about("Roads")).toBe("Proposer: Peru.");
});

it("names no delegation for a text of the chair or a disowned one, and the origins of a merged one", async () => {
  const room = await openRoom();
  const { chair, heads, agendaItemId } = room;
  const enter = async (title: string, more: object): Promise<string> =>
    (
      await change(
        chair,
        "proposeRecommendation",
        { agendaItemId, title, text: "Asks.", ...more },
        "recommendation { id }",
      )
    ).recommendation.id;
  await enter("Rails", { isChairsText: true });
  expect(await room.about("Rails")).toBe("");
  const recommendationId = await enter("Data", await room.for("PE"));
  expect(await room.about("Data")).toBe("Proposer: Peru.");
  await change(heads["PE"]!, "disownRecommendation", { recommendationId });
  expect(await room.about("Data")).toBe("");

  const recommendationIds = [await room.propose("KE", "Ports"), await room.propose("ZM", "Roads")];
  await change(chair, "mergeRecommendations", { agendaItemId, recommendationIds, title: "Both" });
  expect(await room.about("Both")).toMatch(
    /^It merges \S+R\.3, \S+R\.4\. Proposer: Kenya\. Sponsors: Kenya, Zambia\.$/,
  );
});

it("calls a failed consensus so, also for programs", async () => {
  const room = await openRoom();
  const { chair, heads, roundTableId } = room;
  const recommendationId = await room.propose("ZM", "Ports");
  const amendmentId = await replaceWords(heads["KE"]!, recommendationId, "cars", "lorries");
  for (const subject of [{ amendmentId }, {}]) {
    const ballotId = await room.ask({ recommendationId, ...subject, mode: "CONSENSUS" });
    await change(heads["PE"]!, "objectToConsensus", { ballotId });
    await change(chair, "declareDecision", { ballotId });
    expect(await linesOf(chair, "ballot-result", ballotId)).toContain("No consensus. Objections: 1.");
    expect((await downloadRows(chair, "ballot-result", ballotId))[0].outcome).toBe("NO_CONSENSUS");
    if ("amendmentId" in subject) await change(heads["KE"]!, "withdrawAmendment", { amendmentId });
  }
  const decisions = (await recordOf(chair, roundTableId)).filter((text) => text.startsWith("Decision"));
  expect(decisions).toEqual(Array(2).fill(expect.stringContaining("No consensus. Objections: 1.")));
});

it("the conclusions say how each text was adopted in the end", async () => {
  const room = await openRoom("KE ZM");
  const { chair, heads } = room;
  await declare(chair, await room.ask({ recommendationId: await room.propose("ZM", "Ports"), mode: "CONSENSUS" }));
  const recommendationId = await room.propose("ZM", "Roads");
  const ballotId = await room.ask({ recommendationId, mode: "CONSENSUS" });
  await change(heads["KE"]!, "objectToConsensus", { ballotId });
  await change(chair, "declareDecision", { ballotId });
  await declare(chair, await voteFor(chair, Object.values(heads), recommendationId));
  expect(await linesOf(heads["KE"]!, "conclusions", room.conferenceId)).toMatch(
    /Ports\n.*\nAdopted by consensus\.\n[^]*Roads\n.*\nAdopted by a recorded vote: 2 for, 0 against, 0 abstaining\.\n/,
  );
});

it("published conclusions have their hashes at the foot, and their numbers only for the plenary", async () => {
  const conference = await buildConference(server, { africanDelegations: 1 });
  const plenary = await openRoundTable(conference, "plenary", ["head-zm", "head-ca", "head-us"]);
  await publishConclusions(conference, [await adoptWithSlip(conference, plenary)]);
  const [head, outsider]: Client[] = [await conference.as("head-ca"), await conference.as("rapporteur-africa")];
  const { conclusionsDocument } = await read(
    head!,
    "conference",
    conference.id,
    "conclusionsDocument { hash paragraphsHash }",
  );
  const { hash, paragraphsHash } = conclusionsDocument;

  const lines = await linesOf(head!, "conclusions", conference.id);
  expect(lines).toMatch(/Adopted by a recorded vote: \d for[^]*Published on \d+ \w+ \d{4}\n/);
  expect(lines).not.toMatch(/Time zone|[\da-f]{64}/);
  expect(await linesOf(outsider!, "conclusions", conference.id)).toContain("Adopted by a recorded vote.\n");
  expect(await docxFooter(await bytesOf(head!, "conclusions", conference.id))).toMatch(
    new RegExp(`${hash}\n.*${paragraphsHash}`),
  );
});
