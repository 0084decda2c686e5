// Covers: platform/auth/ domain/identity/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { decodeJwt } from "jose";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { contractOperation } from "../support/contract.js";
import { eventually } from "../support/eventually.js";
import { sendWithoutResponse } from "../support/lost-response.js";

const REFRESH =
  "mutation($input: RefreshSessionInput!) { refreshSession(input: $input) { __typename ... on RefreshSessionSuccess { accessToken refreshToken } } }";

let cluster: Cluster | null;
beforeAll(async () => {
  cluster = await startCluster(2, { TRANSPORT: "postgres" });
});
afterAll(() => cluster?.close());

const at = (node: number, token?: string): Client => new Client(cluster!.nodes[node]!.url, token);
const refresh = async (node: number, refreshToken: string): Promise<any> =>
  (await at(node).send(REFRESH, { input: { refreshToken } })).data.refreshSession;

it("a refresh without a response can be repeated on another node after a crash, and on the restarted node", async () => {
  if (!cluster) return;
  const { databaseUrl, nodes } = cluster;
  const signIn = contractOperation("SignIn");
  const { data } = await at(0).send(signIn, { input: { accessCode: "demo-delegate-zm" } }, "SignIn");
  const { accessToken, refreshToken } = data.signIn;
  const tokens = (): Promise<{ replaced_at: Date | null }[]> =>
    query(databaseUrl, "SELECT replaced_at FROM refresh_token WHERE session_id = $1 ORDER BY issued_at", [
      decodeJwt(accessToken as string)["sid"],
    ]);
  await sendWithoutResponse(
    nodes[0]!.url,
    REFRESH,
    { input: { refreshToken } },
    async () => (await tokens()).length === 2,
  );
  nodes[0]!.signal("SIGKILL");
  await nodes[0]!.exited;
  const repeated = await refresh(1, refreshToken);
  expect(repeated.__typename).toBe("RefreshSessionSuccess");
  await cluster.restart(0);
  expect((await refresh(0, refreshToken)).__typename).toBe("RefreshSessionSuccess");

  // The new tokens are used on one node. The other node rejects the old token a minute later, and nobody is signed out.
  expect((await at(0, repeated.accessToken).run("Me")).status).toBe(200);
  await eventually(async () => (await tokens())[0]!.replaced_at !== null);
  await query(databaseUrl, "UPDATE refresh_token SET replaced_at = replaced_at - interval '61 seconds'", []);
  expect((await refresh(1, refreshToken)).__typename).toBe("RefreshTokenRejected");
  expect((await at(1, repeated.accessToken).run("Me")).status).toBe(200);
});
