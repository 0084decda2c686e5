// Covers: platform/sealing/ domain/ballot/secret/
import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../../support/server.js";
import { type Person, signInViewers, type Viewers } from "../../support/viewers.js";
import type { Client } from "../../support/client.js";
import { documentsWithinLimits } from "../../support/documents-within-limits.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../../support/open-round-table.js";
import { builtSchema, everyPath } from "../../support/built-schema.js";
import { CHOICES, type Choice } from "./test-ballot.js";

const CAST = "mutation C($input: CastSecretVoteInput!) { castSecretVote(input: $input) { __typename } }";
const READERS: readonly Person[] = ["facilitator", "secretariat", "rapporteur", "delegate", "alternate", "observer"];
const COUNTS = ["for", "against", "abstain"];

const documentsOf = (type: string, depth: number, root: string): string[] =>
  documentsWithinLimits(
    everyPath(builtSchema.getType(type) as never, depth),
    (inner) => `query($id: ID!) { ${root}(id: $id) { ${inner} } }`,
  );

/** Queries with every field of a ballot, its recommendation and its round table. */
const DOCUMENTS = {
  ballot: documentsOf("Ballot", 4, "ballot"),
  recommendation: documentsOf("Recommendation", 4, "recommendation"),
  roundTable: documentsOf("RoundTable", 5, "roundTable"),
};

/** Returns the paths of a response that contain a choice or a number of votes. The list of options is public, so it is ignored. */
function revealingPaths(value: unknown, options: readonly string[], path = ""): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => revealingPaths(one, options, path));
  if (typeof value === "object" && value !== null)
    return Object.entries(value).flatMap(([key, one]) =>
      key === "options" ? [] : revealingPaths(one, options, `${path}.${key}`),
    );
  const isCount = typeof value === "number" && COUNTS.includes(path.split(".").at(-1)!);
  const isChoice = typeof value === "string" && ([...CHOICES, ...options] as string[]).includes(value);
  return isCount || isChoice ? [`${path}: ${value}`] : [];
}

const server = useServer();
let cast: Viewers;
let roundTable: OpenRoundTable;
beforeAll(async () => {
  cast = await signInViewers(server, { africanDelegations: 12 });
  roundTable = await openRoundTable(cast.conference);
});

async function optionsOf(ballotId: string): Promise<Record<Choice, string>> {
  const { data } = await roundTable.chair.send("query($id: ID!) { ballot(id: $id) { options { id choice } } }", {
    id: ballotId,
  });
  return Object.fromEntries(data.ballot.options.map((one: any) => [one.choice, one.id])) as Record<Choice, string>;
}

async function revealedTo(
  reader: Client,
  ids: Record<keyof typeof DOCUMENTS, string>,
  options: readonly string[],
): Promise<{ answered: number; revealed: string[] }> {
  let answered = 0;
  const revealed: string[] = [];
  for (const [root, documents] of Object.entries(DOCUMENTS))
    for (const document of documents) {
      const { data } = await reader.send(document, { id: ids[root as keyof typeof DOCUMENTS] });
      if (data?.[root]) answered += 1;
      revealed.push(...revealingPaths(data, options));
    }
  return { answered, revealed };
}

describe("a vote in a secret ballot", () => {
  it("cannot be read by any person with any query, neither during the ballot nor after it if the tally is not published", async () => {
    const ballotId = await openBallot(roundTable, { mode: "SECRET" });
    const options = await optionsOf(ballotId);
    const heads = [...roundTable.heads.values()];
    // Only nine delegations vote, which is too few to publish the tally.
    for (const [place, head] of heads.slice(0, 9).entries()) {
      const input = { ballotId, optionId: options[CHOICES[place % 3]!] };
      expect((await head.send(CAST, { input })).data.castSecretVote.__typename).toBe("CastSecretVoteSuccess");
    }
    const ids = { ballot: ballotId, recommendation: roundTable.recommendationId, roundTable: roundTable.id };
    for (const state of ["OPEN", "CLOSED"]) {
      if (state === "CLOSED") await roundTable.chair.execute("CloseBallot", { ballotId });
      for (const person of READERS) {
        const { answered, revealed } = await revealedTo(cast.as[person], ids, Object.values(options));
        expect([state, person, revealed]).toEqual([state, person, []]);
        expect([state, person, answered]).toEqual([state, person, Object.values(DOCUMENTS).flat().length]);
      }
    }
  }, 900_000); // reading every field twelve times takes minutes on a slow machine

  it("would be found by this test, as in a recorded ballot", async () => {
    const { data } = await roundTable.heads
      .get("head-zm")!
      .send(
        "mutation M($input: ProposeRecommendationInput!) { proposeRecommendation(input: $input) { ... on ProposeRecommendationSuccess { recommendation { id } } } }",
        {
          input: { agendaItemId: roundTable.agendaItemId, title: "Another", text: "Text." },
        },
      );
    const recommendationId = data.proposeRecommendation.recommendation.id as string;
    const ballotId = await openBallot({ ...roundTable, recommendationId }, { tallyVisibility: "LIVE" });
    await roundTable.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "AGAINST" });
    const ids = { ballot: ballotId, recommendation: recommendationId, roundTable: roundTable.id };
    const { revealed } = await revealedTo(cast.as.delegate, ids, []);
    expect(revealed.some((one) => one.includes("AGAINST"))).toBe(true);
    expect(revealed.some((one) => one.endsWith("against: 1"))).toBe(true);
  });
});
