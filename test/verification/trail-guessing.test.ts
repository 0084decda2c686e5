// Covers: audit-trail/ verification/
import { expect, it } from "@jest/globals";
import { createHash } from "node:crypto";
import { canonicalJson } from "../../src/platform/kernel/json.js";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { waitForCompleteTrail } from "../support/verified-trail.js";

const server = useServer();

it("an entry of the audit trail does not reveal a vote to people who know its hash and everything else about it", async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const roundTable = await openRoundTable(conference);
  const ballotId = await openBallot(roundTable, { tallyVisibility: "HIDDEN" });
  await roundTable.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "AGAINST" });
  await waitForCompleteTrail(server, conference.id);
  const entries = await server.sql<{ content: string; previous: Buffer; hash: Buffer }>(
    "SELECT content, previous, hash FROM trail_entry WHERE scope_id = $1 AND kind = 'VOTE_CAST'",
    [conference.id],
  );
  expect(entries).toHaveLength(1);
  const { content, previous, hash } = entries[0]!;
  const choicesWith = (known: object): string[] =>
    ["FOR", "AGAINST", "ABSTAIN"].filter((choice) => {
      const guess = canonicalJson({ ...JSON.parse(content), ...known }).replaceAll('"AGAINST"', `"${choice}"`);
      return createHash("sha256").update(previous).update(guess).digest().equals(hash);
    });
  expect(choicesWith({})).toEqual(["AGAINST"]);
  expect(choicesWith({ random: undefined })).toEqual([]);
});
