import { createHmac, randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { contractOperation } from "../support/contract.js";
import { openSocket, rawResponse } from "../support/raw-responses.js";
import { columnsContaining } from "../support/sql.js";

const SIGN_IN = contractOperation("SignIn");

/** Returns a code in the usual format that belongs to nobody. */
const unknownCode = (): string => Array.from({ length: 6 }, () => randomUUID().slice(0, 5)).join("-");

describe("signing in with a personal access code", () => {
  const server = useServer();
  let conference: TestConference;
  beforeAll(async () => {
    conference = await buildConference(server);
  });

  const code = (ref: string): string => conference.codes.get(ref)!;
  const accountOf = async (name: string): Promise<string> => {
    const [row] = await server.sql<{ account_id: string }>(
      "SELECT account_id FROM participation WHERE conference_id = $1 AND display_name = $2",
      [conference.id, name],
    );
    return row!.account_id;
  };

  it("returns tokens, their expiry and the person who signed in", async () => {
    const answer = await server.client().execute("SignIn", { accessCode: code("head-zm") });
    expect(answer).toMatchObject({ __typename: "SignInSuccess", viewer: { displayName: "Head of ZM" } });
    const minutes = (Date.parse(answer.accessTokenExpiresAt) - Date.now()) / 60_000;
    expect(minutes).toBeGreaterThan(8);
    expect(minutes).toBeLessThan(11);
    expect((await server.client(answer.accessToken).run("Me")).data.viewer.displayName).toBe("Head of ZM");
  });

  const spellings: readonly (readonly [string, (code: string) => string])[] = [
    ["in small letters", (text) => text.toLowerCase()],
    ["with look-alike characters", (text) => text.replaceAll("0", "O").replaceAll("1", "l").replaceAll("8", "B")],
    ["with spaces around", (text) => `  ${text}\n`],
    ["with spaces between", (text) => text.replaceAll("-", " - ")],
    ["with a line break and a no-break space in it", (text) => `${text.slice(0, 9)}\n\u00a0${text.slice(9)}`],
  ];
  it.each(spellings)("accepts a code %s", async (_how, write) => {
    expect(await server.client().execute("SignIn", { accessCode: write(code("head-ke")) })).toMatchObject({
      __typename: "SignInSuccess",
      viewer: { displayName: "Head of KE" },
    });
  });

  it("opens a separate session on each device", async () => {
    const [one, two] = [await conference.as("head-ng"), await conference.as("head-ng")];
    expect(one.token).not.toBe(two.token);
    await one.send("mutation { signOut { signedOut } }");
    expect((await one.run("Me")).status).toBe(401);
    expect((await two.run("Me")).data.viewer.displayName).toBe("Head of NG");
  });

  it("returns the same bytes for every invalid code: unknown, mistyped, expired, revoked, or of a suspended account", async () => {
    await server.sql("UPDATE access_code SET expires_at = now() - interval '1 second' WHERE account_id = $1", [
      await accountOf("Head of GH"),
    ]);
    await server.sql("UPDATE access_code SET revoked_at = now() WHERE account_id = $1", [
      await accountOf("Head of TZ"),
    ]);
    await server.sql("UPDATE account SET suspended_at = now() WHERE id = $1", [await accountOf("Head of UG")]);
    const wrong = [
      unknownCode(),
      code("head-zm").replace(/.$/, (last) => (last === "A" ? "C" : "A")),
      code("head-gh"),
      code("head-tz"),
      code("head-ug"),
      "",
      "x".repeat(20_000),
      "\u0000",
      "' OR 1=1 --",
    ];
    const answers = await Promise.all(
      wrong.map((accessCode) => rawResponse(server.client(), SIGN_IN, { input: { accessCode } })),
    );
    expect(answers[0]).toContain('"__typename":"AccessCodeRejected","code":"ACCESS_CODE_REJECTED"');
    expect(new Set(answers).size).toBe(1);
  });

  it("rejects the tokens of a person at once while the account is suspended", async () => {
    const head = await conference.as("head-ca");
    const account = await accountOf("Head of CA");
    const suspend = (at: Date | null) =>
      server.sql("UPDATE account SET suspended_at = $1 WHERE id = $2", [at, account]);
    await suspend(new Date());
    expect((await head.run("Me")).status).toBe(401);
    await suspend(null);
    expect((await head.run("Me")).status).toBe(200);
  });

  const twice = [
    [
      "two signIn",
      `mutation($a: SignInInput!) { a: signIn(input: $a) { __typename } b: signIn(input: $a) { __typename } }`,
    ],
    [
      "a signIn in a fragment and one outside of it",
      `mutation($a: SignInInput!) { signIn(input: $a) { __typename } ...F } fragment F on Mutation { b: signIn(input: $a) { __typename } }`,
    ],
    [
      "a signIn and a refreshSession",
      `mutation($a: SignInInput!) { signIn(input: $a) { __typename } refreshSession(input: { refreshToken: "x" }) { __typename } }`,
    ],
  ] as const;
  it.each(twice)(
    "rejects %s in one operation, over HTTP and over a WebSocket, and runs neither of them",
    async (_what, query) => {
      const variables = { a: { accessCode: code("observer-africa") } };
      const expected = [{ extensions: { code: "LIMIT_EXCEEDED", limit: 1 } }];
      const answer = await server.client().send(query, variables);
      expect(answer.data).toBeUndefined();
      expect(answer.errors).toMatchObject(expected);
      expect(await server.client().subscribe(query, variables).ended).toMatchObject(expected);
      const sessions = "SELECT FROM sign_in_session WHERE account_id = $1";
      expect(await server.sql(sessions, [await accountOf("Observer africa")])).toEqual([]);
    },
  );

  it("does not accept several operations in one request", async () => {
    const operation = { query: SIGN_IN, variables: { input: { accessCode: unknownCode() } } };
    const response = await fetch(server.url, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify([operation, operation]),
    });
    expect(response.status).toBe(400);
    expect(await response.text()).not.toContain("AccessCodeRejected");
  });

  it("stores access codes and tokens nowhere in plain text", async () => {
    const signedIn = await server.client().execute("SignIn", { accessCode: code("head-us") });
    const codes = ["head-us", "secretariat"].map(code).flatMap((one) => [one, one.replaceAll("-", "")]);
    expect(await columnsContaining(server, [...codes, signedIn.refreshToken, signedIn.accessToken])).toEqual([]);
    // This checks that the search finds texts that are stored, even in binary columns.
    expect(await columnsContaining(server, ["Head of US"])).toContain("account.display_name");
    await server.sql("BEGIN");
    await server.sql("UPDATE access_code SET code_hash = convert_to($1, 'UTF8') WHERE account_id = $2", [
      codes[0],
      await accountOf("Head of US"),
    ]);
    expect(await columnsContaining(server, codes)).toEqual(["access_code.code_hash"]);
    await server.sql("ROLLBACK");
  });

  it("stores hashes of access codes that cannot be computed without the server's key", async () => {
    const key = Buffer.from(readFileSync(join(server.keyDir, "pepper"), "utf8").trim(), "hex");
    const hash = createHmac("sha256", key)
      .update(`access-code\0${code("head-us").replaceAll("-", "").toLowerCase()}`)
      .digest();
    const stored = await server.sql("SELECT code_hash FROM access_code WHERE account_id = $1", [
      await accountOf("Head of US"),
    ]);
    expect(stored).toEqual([{ code_hash: hash }]);
  });
});

describe("many people who sign in from one address", () => {
  const server = useServer();
  let conference: TestConference;
  /** The access code of a person whose account is suspended. */
  let suspended: string;
  beforeAll(async () => {
    conference = await buildConference(server, { series: "CROWD" });
    suspended = conference.codes.get("head-zm")!;
    const account = "SELECT account_id FROM participation WHERE conference_id = $1 AND display_name = 'Head of ZM'";
    await server.sql(`UPDATE account SET suspended_at = now() WHERE id = (${account})`, [conference.id]);
  });

  const QUERY = SIGN_IN.replace("...Refusal\n", "...Refusal\n ... on TooManyAttempts { retryAfterSeconds }\n");
  const signIn = async (client: Client, accessCode: string): Promise<any> =>
    (await client.send(QUERY, { input: { accessCode } })).data.signIn;
  /** Returns a client at an address that has sent so many wrong codes that further attempts are slowed down. */
  const clientSlowedDown = async (address: string): Promise<Client> => {
    const client = new Client(server.url, undefined, address);
    await Promise.all(Array.from({ length: 20 }, () => signIn(client, unknownCode())));
    return client;
  };

  it("can all sign in while wrong codes come from there too, and wrong codes have to wait from the 21st on", async () => {
    const codes = [...conference.codes.values()].filter((one) => one !== suspended);
    const client = new Client(server.url, undefined, "192.0.2.1");
    const right: any[] = [];
    const wrong: any[] = [];
    for (const code of codes) {
      const sent = [code, unknownCode(), suspended, unknownCode(), suspended].map((one) => signIn(client, one));
      const [first, ...others] = await Promise.all(sent);
      right.push(first);
      wrong.push(...others);
    }
    expect(right.map((answer) => answer.__typename)).toEqual(codes.map(() => "SignInSuccess"));
    const slowedDown = wrong.filter((answer) => answer.__typename === "TooManyAttempts");
    expect(wrong.filter((answer) => answer.__typename === "AccessCodeRejected")).toHaveLength(20);
    expect(slowedDown).toHaveLength(wrong.length - 20);
    for (const { retryAfterSeconds: wait } of slowedDown) expect(wait > 0 && wait <= 60).toBe(true);
  });

  it("cannot distinguish the code of a suspended account from an unknown code, even when slowed down", async () => {
    const client = await clientSlowedDown("192.0.2.2");
    const steady = (answer: string): string => answer.replace(/"retryAfterSeconds":\d+/, '"retryAfterSeconds":n');
    const [existing, unknown] = await Promise.all(
      [suspended, unknownCode()].map((accessCode) => rawResponse(client, QUERY, { input: { accessCode } })),
    );
    expect(existing).toContain('"__typename":"TooManyAttempts"');
    expect(steady(existing!)).toBe(steady(unknown!));
  });

  it("can also sign in over a WebSocket when others have slowed the address down", async () => {
    const client = await clientSlowedDown("192.0.2.3");
    const wrongCode = client.subscribe(SIGN_IN, { input: { accessCode: unknownCode() } });
    const watch = client.subscribe(SIGN_IN, { input: { accessCode: conference.codes.get("head-ng") } });
    await Promise.all([wrongCode.ended, watch.ended]);
    await client.close();
    expect(wrongCode.messages).toMatchObject([{ data: { signIn: { __typename: "TooManyAttempts" } } }]);
    expect(watch.messages).toMatchObject([{ data: { signIn: { __typename: "SignInSuccess" } } }]);
    const { answer, socket } = await openSocket(server.url, `Bearer ${watch.messages[0].data.signIn.accessToken}`);
    expect(answer).toBe("connection_ack");
    socket.close();
  });
});
