// Covers: domain/drafting/ clients/rehearsal/
import { expect, it } from "@jest/globals";
import { play, type Progress } from "../../clients/rehearsal/play.js";
import { eventually } from "../support/eventually.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const server = useServer({ DEMO: "on" });

it("simulated delegations answer a person who chairs the drafting, and the simulated chair waits meanwhile", async () => {
  const reports: Progress[] = [];
  const stop = new AbortController();
  const options = { delegations: 10, speed: 50, seed: 3, rounds: 1, only: "plenary", signal: stop.signal } as const;
  const onProgress = (progress: Progress): void => void reports.push(progress);
  const playing = play({ ...options, url: server.url, administratorCode: "demo-admin", onProgress });
  const reported = (words: string): Promise<unknown> =>
    eventually(() => reports.some(({ message }) => message.includes(words)), 60_000, words);
  try {
    await reported("takes up: The");
    const { access, roundTables } = reports.at(-1)!;
    const chair = await server.signIn(access.find(({ role }) => /Facilitator.*PLEN/.test(role))!.accessCode);
    const roundTableId = roundTables["PLEN"]!;
    const room = "query ($id: ID!) { roundTable(id: $id) { agendaItems { id state } seats { delegation { id } } } }";
    const { agendaItems, seats } = (await chair.send(room, { id: roundTableId })).data.roundTable;
    const agendaItemId = agendaItems.find(({ state }: any) => state === "UNDER_DISCUSSION").id;
    const { recommendation } = await chair.mutate(
      "proposeRecommendation",
      { agendaItemId, isChairsText: true, title: "Posts", text: "Urges bureaus to connect posts within six months." },
      "recommendation { id currentVersion { paragraphs { paragraphId } } }",
    );
    const paragraph = { recommendationId: recommendation.id, ...recommendation.currentVersion.paragraphs[0] };
    await chair.mutate("focusParagraph", paragraph);
    await reported("the simulated chair waits");

    const text = "Urges bureaus to connect posts within three months.";
    const change = { ...paragraph, expectedVersion: 1, kind: "REPLACE", text, onBehalfOfId: seats[0].delegation.id };
    const amendmentId = (await chair.mutate("proposeAmendment", change, "amendment { id }")).amendment.id;
    await eventually(async () => {
      const { amendments } = await recommendationOf(chair, recommendation.id, "amendments { positions { stance } }");
      return amendments[0].positions.length > 3;
    });

    const question = { recommendationId: recommendation.id, amendmentId, mode: "RECORDED" };
    const ballotId = (await chair.mutate("openBallot", question, "ballot { id }")).ballot.id;
    await eventually(async () => (await server.sql("SELECT FROM vote WHERE ballot_id = $1", [ballotId])).length === 6);
    for (const name of ["closeBallot", "declareDecision"]) await chair.mutate(name, { ballotId });
    expect(reports.filter(({ message }) => message.includes("paragraphs are agreed"))).toEqual([]);

    await chair.mutate("endFocus", { roundTableId });
    await reported("paragraphs are agreed");
  } finally {
    stop.abort();
  }
  expect((await playing).summary.errors).toEqual({});
}, 120_000);
