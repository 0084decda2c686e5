import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { people, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client } from "../support/client.js";
import { participationOf } from "../support/delegations.js";
import { columnsContaining } from "../support/sql.js";

const PEOPLE_OF = `query P($id: ID!, $first: Int! = 100, $after: String) { conference(id: $id) { participants(first: $first, after: $after) {
  edges { cursor node { id displayName isSecretariat isCredentialsOfficer
    delegate { function delegation { country { code } } } appointments { role roundTable { title } } } }
  pageInfo { hasNextPage endCursor } } } }`;
const CODES = "codes { participation { id displayName } accessCodeId accessCode expiresAt }";

describe("badges", () => {
  const server = useServer();
  let viewers: Viewers;
  let secretariat: Client;
  beforeAll(async () => {
    viewers = await signInViewers(server);
    secretariat = viewers.as.secretariat;
  });

  const page = async (client: Client, variables: object = {}): Promise<any> => {
    const { data, errors } = await client.send(PEOPLE_OF, { id: viewers.conference.id, ...variables });
    expect(errors).toBeUndefined();
    return data.conference?.participants ?? null;
  };
  const signsIn = async (accessCode: string): Promise<boolean> =>
    (await server.client().execute("SignIn", { accessCode })).__typename === "SignInSuccess";
  const issue = (ids: readonly string[], input: object = {}): Promise<any> =>
    secretariat.mutate("issueAccessCodes", { participationIds: ids, ...input }, CODES);

  it("shows the list of participants only to the secretariat, and lets only the secretariat issue codes", async () => {
    const participationIds = [await participationOf(viewers.as.delegate)];
    const others = people.filter((one) => one !== "secretariat");
    const results = await Promise.all(
      others.map(async (person) => {
        const { code } = await viewers.as[person].mutate("issueAccessCodes", { participationIds });
        return [person, await page(viewers.as[person]), code];
      }),
    );
    expect(results).toEqual(
      others.map((person) => [person, null, person.endsWith("of another conference") ? "NOT_FOUND" : "NOT_ENTITLED"]),
    );
  });

  it("lists all participants with their delegation, country and functions", async () => {
    const { edges, pageInfo } = await page(secretariat);
    expect(pageInfo.hasNextPage).toBe(false);
    expect(edges).toHaveLength(8 * 3 + 1 + 9);
    const byName = new Map<string, any>(edges.map(({ node }: any) => [node.displayName, node]));
    expect(byName.get("Head of ZM")).toMatchObject({
      delegate: { function: "HEAD", delegation: { country: { code: "ZM" } } },
      appointments: [],
    });
    expect(byName.get("ADVISER of KE").delegate.function).toBe("ADVISER");
    expect(byName.get("Secretariat")).toMatchObject({ isSecretariat: true, delegate: null, appointments: [] });
    expect(byName.get("Rapporteur plenary").appointments).toEqual([
      { role: "VICE_CHAIR", roundTable: { title: "Africa" } },
      { role: "RAPPORTEUR", roundTable: { title: "Plenary" } },
    ]);
  });

  it("pages through the list in a stable order and shows each person once", async () => {
    const all = (await page(secretariat)).edges.map(({ node }: any) => node.id);
    const paged: string[] = [];
    for (let after: string | null = null; ;) {
      const { edges, pageInfo }: any = await page(secretariat, { first: 10, after });
      paged.push(...edges.map(({ node }: any) => node.id as string));
      if (!pageInfo.hasNextPage) break;
      after = pageInfo.endCursor;
    }
    expect(paged).toEqual(all);
  });

  it("does not list hall screens", async () => {
    const roundTableId = viewers.conference.roundTableIds.get("africa");
    const before = (await page(secretariat)).edges.length;
    await viewers.as.facilitator.mutate("openHallScreen", { roundTableId });
    expect((await page(secretariat)).edges).toHaveLength(before);
  });

  it("shows the functions of a person only to that person and the secretariat, because others may not see all round tables", async () => {
    const query =
      "query($id: ID!) { roundTable(id: $id) { appointments { participation { displayName appointments { roundTable { title } } } } } }";
    const shown = async (client: Client): Promise<Map<string, any>> => {
      const { data } = await client.send(query, { id: viewers.conference.roundTableIds.get("africa") });
      return new Map(
        data.roundTable.appointments.map(({ participation }: any) => [
          participation.displayName,
          participation.appointments,
        ]),
      );
    };
    const both = [{ roundTable: { title: "Africa" } }, { roundTable: { title: "Plenary" } }];
    expect((await shown(viewers.as.delegate)).get("Rapporteur plenary")).toBeNull();
    expect((await shown(viewers.as.facilitator)).get("Rapporteur plenary")).toBeNull();
    expect((await shown(viewers.as["vice-chair"])).get("Rapporteur plenary")).toEqual(both);
    expect((await shown(secretariat)).get("Rapporteur plenary")).toEqual(both);
  });

  it("issues codes for several people in the requested order, returns each code once and stores none in plain text", async () => {
    const [delegate, observer] = [
      await participationOf(viewers.as.delegate),
      await participationOf(viewers.as.observer),
    ];
    const { codes } = await issue([observer, delegate]);
    expect(codes.map((one: any) => one.participation.displayName)).toEqual(["Observer africa", "Head of ZM"]);
    for (const [place, id] of [observer, delegate].entries())
      expect(await participationOf(await server.signIn(codes[place].accessCode as string))).toBe(id);
    expect(Math.round((Date.parse(codes[0].expiresAt) - Date.now()) / 86_400_000)).toBe(14);
    const secrets = codes.map((one: any) => one.accessCode as string);
    expect(
      await columnsContaining(server, [
        ...secrets,
        ...secrets.map((one: string) => one.replaceAll("-", "").toLowerCase()),
      ]),
    ).toEqual([]);
    expect(await signsIn(viewers.conference.codes.get("head-zm")!)).toBe(true); // the old badge still works
  });

  it("replaces the existing codes of people on request, and ends their sessions", async () => {
    const head = await viewers.conference.as("head-ng");
    const id = await participationOf(head);
    const { codes } = await issue([id], { replace: true });
    expect((await head.run("Me")).status).toBe(401);
    expect(await signsIn(viewers.conference.codes.get("head-ng")!)).toBe(false);
    expect(await signsIn(codes[0].accessCode as string)).toBe(true);
  });

  it("issues codes for all people or for none: after an error no code is created or revoked and no event is written", async () => {
    const head = await viewers.conference.as("head-gh");
    const [mine, theirs] = [
      await participationOf(head),
      await participationOf(viewers.as["delegate of another conference"]),
    ];
    const count = (): Promise<unknown[]> =>
      server.sql(
        `SELECT (SELECT count(*) FROM access_code c JOIN participation p USING (account_id) WHERE p.conference_id = ANY($1)) AS codes,
                (SELECT count(*) FROM live_event WHERE topic_id = ANY($1) AND kind LIKE 'ACCESS_CODE%') AS events`,
        [[viewers.conference.id, viewers.other.id]],
      );
    const before = await count();
    for (const [ids, code] of [
      [[mine, theirs], "NOT_FOUND"],
      [[mine, "nonsense"], "NOT_FOUND"],
      [[mine, mine], "INVALID_INPUT"],
      [[mine, mine.toUpperCase()], "INVALID_INPUT"],
      [[], "NOT_FOUND"],
      [Array.from({ length: 201 }, () => mine), "INVALID_INPUT"],
    ] as const)
      expect(await issue(ids, { replace: true })).toMatchObject({ code });
    const expiresAt = new Date(Date.now() - 1_000).toISOString();
    expect(await issue([mine], { replace: true, expiresAt })).toMatchObject({ code: "INVALID_INPUT" });
    expect(await count()).toEqual(before);
    expect(await signsIn(viewers.conference.codes.get("head-gh")!)).toBe(true);
  });

  it("shows the secretariat who has a valid code", async () => {
    const query = "query ($id: ID!) { node(id: $id) { ... on Participation { hasAccessCode } } }";
    const id = await participationOf(await viewers.conference.as("head-us"));
    const hasCode = async (client: Client): Promise<boolean | null> =>
      (await client.send(query, { id })).data.node.hasAccessCode;
    expect([await hasCode(secretariat), await hasCode(viewers.as.delegate)]).toEqual([true, null]);
    await secretariat.mutate("revokeAccessCodes", { participationId: id });
    expect(await hasCode(secretariat)).toBe(false);
  });

  it("writes one event for each code", async () => {
    const ids = [await participationOf(viewers.as.delegate), await participationOf(viewers.as.observer)];
    const kinds = async (): Promise<string[]> => {
      const rows = await server.sql<{ kind: string }>(
        "SELECT kind FROM live_event WHERE topic_id = $1 AND kind LIKE 'ACCESS_CODE%' ORDER BY seq",
        [viewers.conference.id],
      );
      return rows.map(({ kind }) => kind);
    };
    const before = (await kinds()).length;
    await issue(ids);
    expect((await kinds()).slice(before)).toEqual(["ACCESS_CODE_ISSUED", "ACCESS_CODE_ISSUED"]);
  });

  it("issues codes for two hundred people at once", async () => {
    const rows = await server.sql<{ id: string }>(
      `WITH a AS (INSERT INTO account (id, conference_id, display_name) SELECT gen_random_uuid(), $1, 'Guest ' || n FROM generate_series(1, 200) n RETURNING id, display_name)
       INSERT INTO participation (id, account_id, conference_id, display_name, is_secretariat, is_credentials_officer)
       SELECT gen_random_uuid(), id, $1, display_name, false, true FROM a RETURNING id`,
      [viewers.other.id],
    );
    const participationIds = rows.map((row) => row.id);
    const { codes } = await viewers.as["secretariat of another conference"].mutate(
      "issueAccessCodes",
      { participationIds },
      CODES,
    );
    expect(new Set(codes.map((one: any) => one.accessCode)).size).toBe(200);
  });
});
