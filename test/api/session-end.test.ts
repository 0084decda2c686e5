import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { useServer } from "../support/server.js";

const server = useServer();
const REFRESH = `mutation Refresh($refreshToken: String!) {
  refreshSession(input: { refreshToken: $refreshToken }) { ... on RefreshTokenRejected { endReason } } }`;
const endReasonOf = async (refreshToken: string): Promise<string | null> =>
  (await server.client().send(REFRESH, { refreshToken })).data.refreshSession.endReason;

it.each(["SIGNED_OUT", "CODE_REVOKED", "ACCESS_ENDED", "CODE_EXPIRED", "EXPIRED"] as const)(
  "refreshSession says that a sign-in has ended with %s",
  async (reason) => {
    const conference = await buildConference(server, { africanDelegations: 2 });
    const secretariat = await conference.as("secretariat");
    const participationId = await participationOf(await conference.as("head-zm"));
    const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
    const code = { participationId, ...(reason === "CODE_EXPIRED" && { expiresAt }) };
    const { accessCode } = await secretariat.mutate("issueAccessCode", code, "accessCode");
    const { accessToken, refreshToken } = await server.client().execute("SignIn", { accessCode });
    await {
      SIGNED_OUT: () => server.client(accessToken).send("mutation { signOut { signedOut } }"),
      CODE_REVOKED: () => secretariat.mutate("reissueAccessCode", { participationId }),
      ACCESS_ENDED: () => secretariat.mutate("revokeAccessCodes", { participationId }),
      CODE_EXPIRED: () => server.advanceClock(2 * 3_600),
      EXPIRED: () => server.advanceClock(13 * 3_600),
    }[reason]();
    expect(await endReasonOf(refreshToken)).toBe(reason);
  },
);

it("refreshSession gives no reason for an unknown token", async () => {
  expect(await endReasonOf("unknown")).toBeNull();
});
