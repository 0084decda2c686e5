import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { buildSchema, getNamedType, isObjectType, isUnionType, type GraphQLNamedType } from "graphql";
import { eventually } from "../support/eventually.js";
import { invitationOf, newSecret, ownRequest, startRoundTable, visitor } from "../support/joining.js";
import { useServer } from "../support/server.js";
import { change, outcomeOf, read } from "../support/structure.js";

const server = useServer({ TRUST_PROXY: "on" }, { deleteJoinRequests: 100 });

it("what a code or a waiting request shows leads nowhere but to the title and the countries", () => {
  const schema = buildSchema(readFileSync("schema/schema.graphql", "utf8"));
  const reached = new Set<string>();
  const visit = (type: GraphQLNamedType): void => {
    if (reached.has(type.name) || !(isObjectType(type) || isUnionType(type))) return;
    reached.add(type.name);
    if (isObjectType(type)) for (const field of Object.values(type.getFields())) visit(getNamedType(field.type));
  };
  for (const name of ["JoiningInvitationSuccess", "AskToJoinSuccess"]) visit(schema.getType(name)!);
  expect([...reached]).toEqual([
    "JoiningInvitationSuccess",
    "Country",
    "LocalizedName",
    "AskToJoinSuccess",
    "OwnJoinRequest",
  ]);
});

it("somebody with the code and a waiting request reads nothing and cannot vote", async () => {
  const table = await startRoundTable(server);
  await table.join("ZM", "KE");
  const ballotId = await table.openBallot();
  const { secret, number, id } = await table.ask("KE", "Intruder");
  const { longCode } = await invitationOf(table.phone, table.code);
  for (const known of [table.code, longCode, secret, number, id]) {
    expect(await table.phone.execute("SignIn", { accessCode: known })).toMatchObject({ code: "ACCESS_CODE_REJECTED" });
    for (const operation of [
      `{ roundTable(id: "${table.roundTableId}") { title } }`,
      `{ node(id: "${id}") { id } }`,
      `mutation { castVote(input: { ballotId: "${ballotId}", choice: FOR }) { __typename } }`,
      `mutation { admitJoinRequests(input: { conferenceId: "${table.conferenceId}", joinRequestIds: ["${id}"], function: ALTERNATE }) { __typename } }`,
    ])
      for (const client of [table.phone, server.client(known)])
        expect((await client.send(operation)).errors![0]!.extensions.code).toBe("UNAUTHENTICATED");
  }
});

it("only its secret reads or changes a request, also if somebody copies its country and name", async () => {
  const table = await startRoundTable(server);
  const awa = await table.ask("SN", "Awa");
  for (const guess of [awa.number, awa.id, table.code, newSecret(), table.accessCode, ""])
    expect(await ownRequest(table.phone, guess)).toBeNull();
  for (const secret of [awa.number, awa.id, table.accessCode])
    expect(
      await outcomeOf(table.phone, "askToJoin", { code: table.code, countryCode: "SN", name: "Awa", secret }),
    ).toBe("VALUE_INVALID secret");
  const copy = await table.ask("SN", "Awa");
  expect(copy.number).not.toBe(awa.number);
  expect(await outcomeOf(table.chair, "admitJoinRequests", table.input([awa, copy]))).toBe("FUNCTION_NEEDED");
  await table.admit([awa], { function: "HEAD" });
  expect(await ownRequest(table.phone, copy.secret)).toMatchObject({ isAdmitted: false });
  expect(await table.phone.execute("SignIn", { accessCode: copy.secret })).toMatchObject({
    code: "ACCESS_CODE_REJECTED",
  });

  const other = await startRoundTable(server);
  for (const { secret } of [awa, copy])
    expect(
      await outcomeOf(other.phone, "askToJoin", { code: other.code, countryCode: "SN", name: "Awa", secret }),
    ).toBe("VALUE_INVALID secret");
});

it("reads a code as people type it", async () => {
  const { phone, code } = await startRoundTable(server, { title: "Typed" });
  for (const typed of [
    code.toLowerCase(),
    ` ${code.slice(0, 3)} ${code.slice(3)}. `,
    `\u200f${code.slice(0, 3)}–${code.slice(3)}`,
  ])
    expect((await invitationOf(phone, typed)).title).toBe("Typed");
});

it("after 100 guesses an address learns nothing about short codes, but its QR code and other addresses work", async () => {
  const { code, phone } = await startRoundTable(server);
  const { longCode } = await invitationOf(phone, code);
  const guesser = visitor(server);
  const ask = (withCode: string) => outcomeOf(guesser, "askToJoin", { code: withCode, countryCode: "ZM", name: "Ada" });
  // No code has a vowel.
  const guesses = Array.from({ length: 50 }, () => [
    invitationOf(guesser, "AAAAAA").then(({ reason }) => reason),
    ask("AAAAAA"),
  ]);
  expect(new Set(await Promise.all(guesses.flat()))).toEqual(new Set(["JOINING_CODE_UNKNOWN"]));
  for (const typed of ["AAAAAA", code]) {
    expect(await invitationOf(guesser, typed)).toEqual({
      reason: "TOO_MANY_JOINING_CODES",
      retryAfterSeconds: expect.any(Number),
    });
    expect(await ask(typed)).toBe("TOO_MANY_JOINING_CODES");
  }
  const overSocket = guesser.subscribe(`{ joiningInvitation(code: "${code}") { ... on JoiningRefused { reason } } }`);
  await overSocket.until(1);
  await guesser.close();
  expect(JSON.stringify(overSocket.messages)).toContain("TOO_MANY_JOINING_CODES");
  for (const short of ["AAAAAA", code]) expect(await ask(`${short}-AAAAAAAAAA`)).toBe("JOINING_CODE_UNKNOWN");
  expect(await ask(longCode)).toBe("OK");
  expect((await invitationOf(visitor(server), code)).title).toBe("Stolen cars");
  const twice = await guesser.send(
    `{ a: joiningInvitation(code: "A") { __typename } b: joiningInvitation(code: "B") { __typename } }`,
  );
  expect(twice.errors![0]!.extensions.code).toBe("LIMIT_EXCEEDED");
});

it("no limit stops 200 people behind one address who join at once, each after a typing error in four", async () => {
  const table = await startRoundTable(server);
  const { phone, code, roundTableId } = table;
  const { countries } = await invitationOf(phone, code);
  const secrets = await Promise.all(
    countries.slice(0, 200).map(async (country: any, index: number) => {
      if (index % 4 === 0) await invitationOf(phone, "AAAAAA");
      const { longCode } = await invitationOf(phone, code);
      return (
        await change(
          phone,
          "askToJoin",
          { code: longCode, countryCode: country.code, name: `Person ${index}` },
          "secret",
        )
      ).secret;
    }),
  );
  const waiting = await table.waiting();
  expect(new Set(waiting.map(({ number }) => number)).size).toBe(200);
  expect(await table.admit(waiting, { checkInAt: roundTableId })).toHaveLength(200);
  const signIns = await Promise.all(secrets.map((accessCode) => phone.execute("SignIn", { accessCode })));
  expect(signIns.filter(({ accessToken }) => accessToken)).toHaveLength(200);
  expect(await read(table.chair, "roundTable", roundTableId, "presentCount")).toEqual({ presentCount: 200 });
}, 60_000);

it("limits the requests of an address and of a conference", async () => {
  const table = await startRoundTable(server);
  const ask = (client = table.phone) =>
    outcomeOf(client, "askToJoin", { code: table.code, countryCode: "ZM", name: "Ada" });
  const keys = async (): Promise<string[]> =>
    (await server.sql("SELECT key FROM failed_attempt")).map(({ key }) => key);
  const before = await keys();
  expect(await ask()).toBe("OK");
  await server.sql("UPDATE failed_attempt SET points = 599 WHERE key <> ALL($1)", [before]);
  expect([await ask(), await ask()]).toEqual(["OK", "TOO_FREQUENT"]);
  await server.sql(
    `INSERT INTO join_request (id, conference_id, secret_hash, number, country_code, name, expires_at)
     SELECT gen_random_uuid(), $1, sha256(n::text::bytea), n, 'KE', 'Flood', now() + interval '1 hour' FROM generate_series(1, 997) n`,
    [table.conferenceId],
  );
  expect([await ask(visitor(server)), await ask(visitor(server))]).toEqual(["OK", "JOINING_FULL"]);
  expect(await table.waiting()).toHaveLength(1000);
});

// Last, because it moves the clock.
it("refused and expired requests are deleted with their names, and the code and the undo expire", async () => {
  const table = await startRoundTable(server);
  const { chair, conferenceId, phone, code } = table;
  const names = async (): Promise<(string | null)[]> =>
    (await server.sql("SELECT name FROM join_request WHERE conference_id = $1 ORDER BY id", [conferenceId])).map(
      ({ name }) => name,
    );
  const [refused, admitted, forgotten] = [
    await table.ask("ZM", "Refused"),
    await table.ask("KE"),
    await table.ask("SN", "Forgotten"),
  ];
  await table.admit([admitted]);
  expect(await change(chair, "refuseJoinRequests", table.input([refused, admitted]), "refusedCount")).toMatchObject({
    refusedCount: 1,
  });
  expect(await ownRequest(phone, refused.secret)).toBeNull();
  expect(await names()).toEqual([null, "Forgotten"]);

  await server.advanceClock(11 * 60);
  expect(await outcomeOf(chair, "undoJoinAdmissions", table.input([admitted]))).toBe("JOIN_REQUEST_GONE");
  await server.advanceClock(2 * 3600);
  expect(await ownRequest(phone, forgotten.secret)).toBeNull();
  await eventually(async () => (await names()).length === 0);
  await server.advanceClock(22 * 3600);
  expect(await invitationOf(phone, code)).toMatchObject({ reason: "JOINING_CLOSED" });
  expect(await ownRequest(phone, admitted.secret)).toMatchObject({ isAdmitted: true });
  const reopened = await change(
    await server.signIn(table.accessCode),
    "openJoining",
    { conferenceId },
    "conference { joining { isOpen code } }",
  );
  expect(reopened.conference.joining).toEqual({ isOpen: true, code: expect.not.stringMatching(code) });
});
