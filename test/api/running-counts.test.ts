import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS, DEMO: "off" });

const countings = () => server.logged.filter((line) => line.includes('"name":"ballot_counts')).length;

it("a vote counts the ballot again only if something else has happened since the last vote", async () => {
  const conference = await buildConference(server, { africanDelegations: 6 });
  const roundTable = await openRoundTable(conference);
  const ballotId = await openBallot(roundTable);
  const heads = [...roundTable.heads.values()];
  const vote = async (mutation, voter, choice) => {
    const before = countings();
    const { ballot } = await heads[voter].mutate(
      mutation,
      { ballotId, choice },
      "ballot { turnout { voted eligible present } }",
    );
    const [{ body }] = await server.sql("SELECT body FROM live_event WHERE topic_id = $1 ORDER BY seq DESC", [
      ballotId,
    ]);
    expect(body.turnout).toEqual(ballot.turnout);
    const { tally, turnout } = body;
    const counts = `${tally.for}:${tally.against}:${tally.abstain}, ${turnout.voted} of ${turnout.eligible}`;
    return [counts, turnout.present, countings() - before];
  };

  expect(await vote("castVote", 0, "FOR")).toEqual(["1:0:0, 1 of 6", 6, 1]);
  expect(await vote("castVote", 1, "AGAINST")).toEqual(["1:1:0, 2 of 6", 6, 0]);
  expect(await vote("changeVote", 0, "ABSTAIN")).toEqual(["0:1:1, 2 of 6", 6, 0]);
  expect(await vote("castVote", 2, "FOR")).toEqual(["1:1:1, 3 of 6", 6, 0]);
  await heads[5].mutate("checkOut", { roundTableId: roundTable.id });
  expect(await vote("castVote", 3, "FOR")).toEqual(["2:1:1, 4 of 6", 5, 1]);
  expect(await vote("castVote", 4, "FOR")).toEqual(["3:1:1, 5 of 6", 5, 0]);
});
