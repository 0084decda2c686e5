import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";

// test/cluster/single-sign-on.test.ts tests servers that have a provider.
const server = useServer();

it("offers no single sign-on until a provider is configured", async () => {
  expect(await (await fetch(new URL("/single-sign-on", server.url))).json()).toEqual({ provider: null });
  expect((await fetch(new URL("/single-sign-on/start", server.url), { method: "POST" })).status).toBe(404);
  const secretariat = await (await buildConference(server)).as("secretariat");
  const participationId = await participationOf(secretariat);
  expect(await secretariat.mutate("linkIdentities", { links: [{ participationId, subject: "one" }] })).toMatchObject({
    reason: "SINGLE_SIGN_ON_OFF",
  });
  const fields = "participation { identityLink { subject } conference { hasSingleSignOn } }";
  expect(await mutateTwice(secretariat, "unlinkIdentity", { participationId }, fields)).toMatchObject({
    participation: { identityLink: null, conference: { hasSingleSignOn: false } },
  });
});
