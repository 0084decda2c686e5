import { decodeJwt } from "jose";
import type { Client } from "./client.js";
import type { TestServer } from "./server.js";

/** Gives a person a function that admits to no round table, so that the sign-in outlasts the end of an admission. */
export async function keepAccess(server: Pick<TestServer, "sql">, client: Client): Promise<void> {
  const accountId = decodeJwt(client.token!).sub;
  await server.sql("UPDATE participation SET is_credentials_officer = true WHERE account_id = $1", [accountId]);
}
