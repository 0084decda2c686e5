// Covers: cli/ domain/identity/
import { expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { followRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { verifiedTrail } from "../support/verified-trail.js";

// A server of its own, because a token for all conferences would appear in those of other files.
const server = useServer({});
const run = (line: string) => runCommand(server, "token", line.split(" "));
const read = async (token: string): Promise<any> =>
  (await server.client(token).send("{ viewer { apiToken { id scopes conferences } } conferences { nodes { id } } }"))
    .data;

it("creates a token for all conferences, also later ones, which only the command revokes", async () => {
  const closed = await buildConference(server, { series: "ALL" });
  const { series } = closed;
  await runCommand(server, "admin", ["close-trail", "--conference", `${series}/1`]);
  const earlier = await buildConference(server, { series: "ALL" });
  const token = (await run("create --name Archive --conference all")).out.trim();
  const later = await buildConference(server, { series: "ALL" });
  const { viewer, conferences } = await read(token);
  expect(viewer.apiToken.conferences.slice(-3)).toEqual([`${series}/1`, `${series}/2`, `${series}/3`]);
  expect(conferences.nodes).toEqual([{ id: later.id }]);
  expect((await read(`${token}/${series}/1`)).conferences.nodes).toEqual([{ id: closed.id }]);

  const apiTokenId = viewer.apiToken.id as string;
  const watch = await followRoundTable(server.client(token), later.roundTableIds.get("africa")!);
  const secretariat = await later.as("secretariat");
  expect(await secretariat.mutate("revokeApiToken", { apiTokenId })).toMatchObject({ code: "NOT_ENTITLED" });
  expect((await run(`revoke ${apiTokenId}`)).code).toBe(0);
  expect(await watch.ended).toMatchObject({ code: 4401 });
  expect((await run("list")).out).toMatch(/Archive +all +read-only +revoked/);

  for (const { id } of [closed, earlier, later]) {
    expect(await verifiedTrail(server, id)).toMatchObject({ findings: [] });
    const entries = await server.sql(
      "SELECT kind FROM trail_entry WHERE scope_id = $1 AND kind LIKE 'API%' ORDER BY number",
      [id],
    );
    expect(entries).toEqual(id === closed.id ? [] : [{ kind: "API_TOKEN_CREATED" }, { kind: "API_TOKEN_REVOKED" }]);
  }
}, 120_000);

it("creates a token with scopes for one conference", async () => {
  const { series } = await buildConference(server);
  const { out } = await run(`create --name Planner --conference ${series}/1 --scope PROGRAMME --scope COMMENTS`);
  expect((await read(out.trim())).viewer.apiToken).toMatchObject({
    scopes: ["COMMENTS", "PROGRAMME"],
    conferences: [`${series}/1`],
  });
});

it.each([
  ["create --name Board", 2, "'--conference <name>' not specified"],
  ["create --name Board --conference all --scope VOTES", 2, "Allowed choices are"],
  ["create --name Board --conference NONE/1", 1, "There is no conference NONE/1."],
])("refuses %s", async (line, code, message) => {
  expect(await run(line)).toEqual({ code, out: "", err: expect.stringContaining(message) });
});
