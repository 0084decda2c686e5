// Covers: platform/http/
import { beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { bearer, post, RawSocket } from "../support/raw-requests.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";

const server = useServer();
const QUERY = { query: "{ __typename }" };
const SUCCESS = "SponsorRecommendationSuccess";
const large = (message) => JSON.stringify(message).padEnd(70_000);

// The lock of the round table keeps the admitted requests running, so that they overlap.
describe("requests above 64 KiB", () => {
  let roundTable;
  let mutation;
  beforeAll(async () => {
    roundTable = await openRoundTable(await buildConference(server));
    const input = `{ recommendationId: "${roundTable.recommendationId}" }`;
    mutation = { query: `mutation { sponsorRecommendation(input: ${input}) { __typename } }` };
  });

  it("are limited to eight of a person at once, which does not hinder other people", async () => {
    const send = (ref, body) => post(server, body, bearer(roundTable.heads.get(ref).token));
    let running;
    await withRoundTableLocked(server, roundTable.id, async () => {
      running = Array.from({ length: 9 }, () => send("head-zm", large(mutation)));
      const refused = await Promise.race(running);
      expect(refused.status).toBe(429);
      expect(JSON.parse(refused.text).errors[0].extensions).toEqual({ code: "LIMIT_EXCEEDED", limit: 8 });
      expect((await send("head-ke", large(QUERY))).status).toBe(200);
    });
    expect((await Promise.all(running)).filter(({ status }) => status !== 429)).toHaveLength(8);
    expect((await send("head-zm", large(mutation))).text).toContain(SUCCESS);
  });

  it("are limited to two at once on a socket, and no longer count after their results", async () => {
    const socket = await RawSocket.open(server, { token: roundTable.heads.get("head-zm").token });
    const send = (id) => socket.send(large({ id, type: "subscribe", payload: mutation }));
    send("first");
    await socket.until(({ id, type }) => id === "first" && type === "complete");
    await socket.execute("small", QUERY);
    await withRoundTableLocked(server, roundTable.id, async (statementsWait) => {
      send("second");
      send("third");
      await statementsWait(2);
      expect(socket.isOpen).toBe(true);
      send("fourth");
      expect(await socket.closed).toEqual({ code: 4429, reason: expect.stringContaining("large messages") });
    });
  });
});
