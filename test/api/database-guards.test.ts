import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { change } from "../support/structure.js";

const server = useServer();

it("every function searches its own schema, and temporary tables last", async () => {
  const functions = await server.sql(
    `SELECT proname AS name, proconfig AS settings FROM pg_proc WHERE pronamespace = 'public'::regnamespace
       AND proname NOT IN ('now', 'clock_timestamp', 'statement_timestamp')`, // the clock of the tests
  );
  expect(functions.map(({ name }) => name)).toContain("votes_while_open");
  expect(functions.filter(({ settings }) => !settings?.includes("search_path=public, pg_temp"))).toEqual([]);
});

it("a closed ballot takes no vote, even behind a temporary table that calls it open", async () => {
  const roundTable = await openRoundTable(await buildConference(server));
  const ballotId = await openBallot(roundTable);
  await change(roundTable.heads.get("head-zm"), "castVote", { ballotId, choice: "FOR" });
  await change(roundTable.chair, "closeBallot", { ballotId });
  const changing = server.sql(`
    CREATE TEMPORARY TABLE ballot ON COMMIT DROP AS SELECT '${ballotId}'::uuid AS id, 'OPEN' AS state;
    UPDATE vote SET choice = 'AGAINST' WHERE ballot_id = '${ballotId}'`);
  await expect(changing).rejects.toThrow("the ballot takes no votes");
});
