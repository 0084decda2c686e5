import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { followRoundTable, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { minimalOperation, rootFields, SOME_UUID } from "../support/published-schema.js";
import { useServer } from "../support/server.js";

const server = useServer();
const LIST =
  "query ($id: ID!) { conference(id: $id) { apiTokens { nodes { id lastUsedAt conferences creator { isSecretariat } } } } }";
let conference: TestConference;
let other: TestConference;
let roundTable: OpenRoundTable;
let secretariat: Client;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  other = await buildConference(server, { africanDelegations: 2 });
  roundTable = await openRoundTable(conference);
  secretariat = await conference.as("secretariat");
});

const request = (input: object = {}, creator = secretariat): Promise<any> =>
  creator.mutate("createApiToken", { conferenceId: conference.id, name: "Board", ...input }, "token apiToken { id }");

async function create(
  input: object = {},
  creator = secretariat,
): Promise<{ id: string; token: string; program: Client }> {
  const { token, apiToken } = await request(input, creator);
  return { id: apiToken.id, token, program: server.client(token) };
}

const errorOf = async (client: Client): Promise<unknown> =>
  (await client.send("{ viewer { id } }")).errors?.[0]?.extensions?.["code"];
const participationOf = async (client: Client): Promise<string> =>
  (await client.send("{ viewer { participations { id } } }")).data.viewer.participations[0].id;
const comment = (): object => ({ recommendationId: roundTable.recommendationId, body: "Noted." });

describe("an API token", () => {
  it("works for queries and subscriptions until it is revoked", async () => {
    const { id, program } = await create();
    const watch = await followRoundTable(program, roundTable.id);
    await roundTable.chair.execute("PostComment", comment());
    await watch.until(1);
    expect(watch.messages[0].data.roundTableEvents.__typename).toBe("CommentPostedEvent");
    const revoke = () => secretariat.mutate("revokeApiToken", { apiTokenId: id }, "apiToken { revokedAt }");
    expect(await revoke()).toEqual(await revoke());
    expect(await watch.ended).toMatchObject({ code: 4401 });
    expect(await errorOf(program)).toBe("UNAUTHENTICATED");
  });

  it("stops working when it expires, also on an open WebSocket", async () => {
    const { id, program } = await create();
    const watch = await followRoundTable(program, roundTable.id);
    await roundTable.chair.execute("PostComment", comment());
    await watch.until(1);
    await server.sql("UPDATE api_token SET expires_at = now() - interval '1 second' WHERE id = $1", [id]);
    expect(await errorOf(program)).toBe("UNAUTHENTICATED");
    program.subscribe("{ serverTime }");
    expect(await watch.ended).toMatchObject({ code: 4401 });
  });

  it("opens no other conference", async () => {
    const { token, program } = await create();
    const roundTableId = other.roundTableIds.get("africa");
    expect((await program.run("Room", { roundTableId })).data).toEqual({ roundTable: null });
    const watch = program.watch("RoomEvents", { roundTableId });
    expect(JSON.stringify([await watch.ended, watch.messages])).toContain("NOT_FOUND");
    expect(await errorOf(server.client(`${token}/${conference.series}/1`))).toBeUndefined();
    expect(await errorOf(server.client(`${token}/${other.series}/2`))).toBe("UNAUTHENTICATED");
  });

  it("is stored only as a hash, and does not work if any part is changed", async () => {
    const { id, token } = await create();
    const [{ stored }] = await server.sql("SELECT t::text AS stored FROM api_token t WHERE id = $1", [id]);
    expect(stored).not.toContain(token.slice(40, 60));
    for (const at of [10, 50, 100]) {
      const changed = token.slice(0, at) + (token[at] === "0" ? "1" : "0") + token.slice(at + 1);
      expect(await errorOf(server.client(changed))).toBe("UNAUTHENTICATED");
    }
  });

  it("comments under its own name, and learns which scope it lacks", async () => {
    const { program } = await create({ scopes: ["COMMENTS"] });
    const posted = await program.mutate("postComment", comment(), "comment { author { displayName } }");
    expect(posted.comment.author.displayName).toBe("Board");
    for (const scopes of [[], ["PROGRAMME"]]) {
      const { program: without } = await create({ scopes });
      const errors = [{ extensions: { code: "FORBIDDEN", requiredScope: "COMMENTS" } }];
      expect(await without.run("PostComment", { input: comment() })).toMatchObject({ errors });
      const overSocket = without.watch("PostComment", { input: comment() });
      await overSocket.ended;
      expect(overSocket.messages).toMatchObject([{ errors }]);
    }
  });

  it.each([
    [[], 403],
    [["PROGRAMME"], 404],
  ])("with the scopes %j gets status %i for slides of an unknown presentation", async (scopes, status) => {
    const headers = { authorization: `Bearer ${(await create({ scopes })).token}`, "content-type": "application/pdf" };
    const response = await fetch(new URL(`/slides/${SOME_UUID}/en`, server.url), {
      method: "PUT",
      headers,
      body: "%PDF-",
    });
    expect(response.status).toBe(status);
  });

  it("can send only the documented mutations, even with all scopes", async () => {
    const { program } = await create({ scopes: ["COMMENTS", "TRANSLATIONS", "PROGRAMME", "DELEGATES"] });
    const allowed: string[] = [];
    for (const field of rootFields().filter(({ kind }) => kind === "mutation")) {
      const { query, variables } = minimalOperation(field);
      if ((await program.send(query, variables)).errors?.[0]?.extensions?.["code"] !== "FORBIDDEN")
        allowed.push(field.name);
    }
    expect(allowed.join(" ")).toBe(
      "addAgendaItem changeAgenda changeAgendaItem changeProgramme editComment enrolDelegates fileAmendmentTranslation fileTranslation postComment removeAgendaItem reopenComment resolveComment saveTranslation setPresentation withdrawComment withdrawDelegate",
    );
  });

  it("is not listed among the people, and cannot get an access code or a function", async () => {
    const participationId = await participationOf((await create()).program);
    const appointment = { participationId, roundTableId: roundTable.id, role: "VICE_CHAIR" };
    expect(await secretariat.mutate("issueAccessCode", { participationId })).toMatchObject({ code: "NOT_FOUND" });
    expect(await secretariat.mutate("appoint", appointment)).toMatchObject({ code: "NOT_FOUND" });
    const { data } = await secretariat.send(
      `{ conference(id: "${conference.id}") { participants(first: 100) { nodes { id } } } }`,
    );
    expect(data.conference.participants.nodes).not.toContainEqual({ id: participationId });
  });

  it.each(["reissueAccessCode", "revokeAccessCodes"])("is revoked by %s for its creator", async (mutation) => {
    const own = await buildConference(server, { africanDelegations: 2 });
    const creator = await own.as("secretariat");
    const { program } = await create({ conferenceId: own.id }, creator);
    expect(await errorOf(program)).toBeUndefined();
    await creator.mutate(mutation, { participationId: await participationOf(creator) });
    expect(await errorOf(program)).toBe("UNAUTHENTICATED");
  });
});

describe("the API tokens of a conference", () => {
  it("are created, listed and revoked only by the people of its secretariat", async () => {
    const { id, program } = await create();
    const list = async (client: Client) =>
      (await client.send(LIST, { id: conference.id })).data.conference?.apiTokens?.nodes;
    for (const client of [
      roundTable.chair,
      await conference.as("head-zm"),
      await other.as("secretariat"),
      await server.administrator(),
    ]) {
      expect((await request({}, client)).code).toMatch(/^NOT_(ENTITLED|FOUND)$/);
      expect(await client.mutate("revokeApiToken", { apiTokenId: id })).toMatchObject({ code: "NOT_FOUND" });
      expect(await list(client)).toBeUndefined();
    }
    expect(await list(program)).toBeUndefined();
    expect(await list(secretariat)).toContainEqual({
      id,
      lastUsedAt: expect.any(String),
      conferences: null,
      creator: { isSecretariat: true },
    });
  });

  it.each([
    { name: " " },
    { scopes: ["COMMENTS", "COMMENTS"] },
    { expiresAt: "2020-01-01T00:00:00Z" },
    { expiresAt: "2999-01-01T00:00:00Z" },
  ])("cannot be created with %j", async (input) => {
    expect(await request(input)).toMatchObject({ code: "INVALID_INPUT" });
  });

  it("are at most 20, also if they are created at the same time", async () => {
    const creator = await other.as("secretariat");
    const results = await Promise.all(Array.from({ length: 22 }, () => request({ conferenceId: other.id }, creator)));
    expect(results.flatMap(({ code }) => code ?? [])).toEqual(["INVALID_STATE", "INVALID_STATE"]);
  });
});
