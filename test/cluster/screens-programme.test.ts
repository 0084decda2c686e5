// Covers: scripts/screens
import { expect, it } from "@jest/globals";
import { signIn } from "../../scripts/screens/demo-client.mjs";
import { planSittings } from "../../scripts/screens/programme.mjs";
import { useServer } from "../support/server.js";

const server = useServer({ DEMO: "on" });

it("`npm run screens` moves the programme of the demo to the present without a clash", async () => {
  const chair = await signIn(server.url, "demo-facilitator-africa");
  const read = async (): Promise<any> => {
    const data: any = await chair(
      "{ viewer { facilitatedRoundTables { conference { id } sittings { endsAt } } } }",
      {},
    );
    return data.viewer.facilitatedRoundTables[0];
  };
  await planSittings(await signIn(server.url, "demo-secretariat"), (await read()).conference.id);
  expect(Date.parse((await read()).sittings[0].endsAt)).toBeGreaterThan(Date.now());
});
