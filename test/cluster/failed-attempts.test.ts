// Covers: platform/auth/ domain/identity/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { Client } from "../support/client.js";
import { type Cluster, startCluster } from "../support/cluster.js";

let cluster: Cluster | null;
beforeAll(async () => {
  cluster = await startCluster(2, { TRANSPORT: "postgres" });
}, 60_000);
afterAll(() => cluster?.close());

it("failed sign-ins at all nodes count together, and a correct code still works", async () => {
  if (!cluster) return;
  const [first, second] = cluster.nodes.map((node) => new Client(node!.url));
  const guess = async (client: Client): Promise<string> =>
    (await client.execute("SignIn", { accessCode: "wrong" })).__typename as string;
  for (let count = 0; count < 10; count += 1)
    expect([await guess(first!), await guess(second!)]).toEqual(["AccessCodeRejected", "AccessCodeRejected"]);
  expect([await guess(first!), await guess(second!)]).toEqual(["TooManyAttempts", "TooManyAttempts"]);
  expect(await second!.accessToken("demo-delegate-zm")).toEqual(expect.any(String));
}, 60_000);
