import { beforeAll, describe, expect, it } from "@jest/globals";
import { decodeJwt, SignJWT } from "jose";
import { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { visitor } from "../support/joining.js";
import { bearer, post } from "../support/raw-requests.js";
import { signingKeyOf, useServer } from "../support/server.js";

describe("a request with an expired token in Authorization", () => {
  const server = useServer();
  let conference: TestConference;
  beforeAll(async () => void (conference = await buildConference(server)));

  const signIn = (code = conference.codes.get("head-ke")): string =>
    `signIn(input: { accessCode: "${code}" }) { __typename ... on SignInSuccess { viewer { displayName } } }`;
  async function expiredSession(hours = 1): Promise<{ token: string; refreshToken: string }> {
    const accessCode = conference.codes.get("head-zm")!;
    const { accessToken, refreshToken } = await visitor(server).execute("SignIn", { accessCode });
    const token = await new SignJWT({ ...decodeJwt(accessToken), exp: Math.floor(Date.now() / 1_000) - hours * 3_600 })
      .setProtectedHeader({ alg: "EdDSA", typ: "at+jwt" })
      .sign(signingKeyOf(server));
    return { token, refreshToken };
  }

  it("can refresh the session", async () => {
    const { token, refreshToken } = await expiredSession();
    const fields = "... on RefreshSessionSuccess { accessToken }";
    const { data } = await server
      .client(token)
      .send(`mutation { __typename new: refreshSession(input: { refreshToken: "${refreshToken}" }) { ${fields} } }`);
    expect((await server.client(data.new.accessToken).send("{ viewer { id } }")).status).toBe(200);
  });

  it.each([1, 48])("can sign in as somebody else, %i hours after the expiry", async (hours) => {
    const { token } = await expiredSession(hours);
    const { data } = await server.client(token).send(`mutation { ${signIn()} }`);
    expect(data.signIn.viewer.displayName).toBe("Head of KE");
  });

  it("gets 401 if its operation does anything else", async () => {
    const { token } = await expiredSession();
    const both = `mutation In { ${signIn()} } mutation Out { signOut { signedOut } }`;
    const statusOf = async (query: string, operationName?: string): Promise<number> =>
      (await post(server, JSON.stringify({ query, operationName }), bearer(token))).status;
    for (const query of [
      `mutation { ${signIn()} signOut { signedOut } }`,
      `mutation { ${signIn()} ... { signOut { signedOut } } }`,
      "mutation { signIn: signOut { signedOut } }",
      "mutation signIn { __typename }",
      "{ signIn }",
      "mutation { signIn",
      both,
    ])
      expect([query, await statusOf(query)]).toEqual([query, 401]);
    expect([await statusOf(both, "Out"), await statusOf(both, "In")]).toEqual([401, 200]);
  });

  it("counts its wrong codes for the address, like a request without a token", async () => {
    const { token } = await expiredSession();
    const guess = async (withToken?: string): Promise<string> =>
      (await new Client(server.url, withToken, "192.0.2.77").send(`mutation { ${signIn("wrong")} }`)).data.signIn
        .__typename;
    for (let count = 0; count < 20; count += 1) expect(await guess(token)).toBe("AccessCodeRejected");
    expect([await guess(token), await guess()]).toEqual(["TooManyAttempts", "TooManyAttempts"]);
  });
});
