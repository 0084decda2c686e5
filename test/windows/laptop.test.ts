import { cpSync, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, expect, it } from "@jest/globals";
import { Client } from "../support/client.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { eventually } from "../support/eventually.js";
import { download } from "../support/files.js";
import { startRoundTable } from "../support/joining.js";
import { linkIn } from "../support/meeting.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { freePort } from "../support/server-process.js";
import { step } from "../support/step.js";
import { APP_DATA, CLONE, DRIVE, run, serve, switchOff } from "./wine.js";

const ROTUNDA = "node scripts\\rotunda.mjs";
const KEYS = ["pepper", "sealing-key", "signing-key.pem"];

const databases: { url: string; drop(): Promise<unknown> }[] = [];
afterEach(switchOff);
afterAll(() => Promise.all(databases.map((database) => database.drop())));

/** The PostgreSQL of the tests, on Linux, stands in for the installed one. */
async function newDatabase(): Promise<string> {
  databases.push(await emptyDatabase());
  return databases.at(-1)!.url;
}

const ending = (code: number, output: RegExp): object => ({ code, output: expect.stringMatching(output) });

it("builds once, and says what to install without a PostgreSQL", async () => {
  expect(await run(`${ROTUNDA} start`)).toEqual(ending(1, /postgresql\.org[^]*set "DATABASE_URL=[^]*DEMO=on/));
  const second = await run("npm run meeting");
  expect(second).toEqual(ending(1, /postgresql\.org[^]*set "MEETING_DATABASE_URL=/));
  expect(second.output).not.toContain("prepare:");
});

it("serves the demo with its pages, and keeps a meeting out of its database", async () => {
  const url = await newDatabase();
  const banner = await serve("npm start", { DATABASE_URL: url, DEMO: "on" });
  const api = /http:\S+\/graphql/.exec(banner)![0];
  expect(await new Client(api).accessToken("demo-secretariat")).toEqual(expect.any(String));
  const page = await (await fetch(new URL("/en/", api))).text();
  const assets = page.match(/\/web\/assets[^"]+/g)!;
  for (const path of [...assets, "/docs/using/one-laptop", "/reference/", "/sdk.tgz"])
    expect([path, (await fetch(new URL(path, api))).status]).toEqual([path, 200]);
  // The build divides the scripts by their paths.
  expect(readdirSync(join(CLONE, "dist/clients/web/assets"))).toContainEqual(expect.stringMatching(/^floor-/));
  const variables = { MEETING_DATABASE_URL: url, KEY_DIR: join(APP_DATA, ".data/keys").replace(DRIVE, "C:") };
  expect(await run("npm run meeting", variables)).toEqual(ending(1, /contains the demo.*MEETING_DATABASE_URL/));
});

it("neither creates nor uses keys outside of the profile", async () => {
  const outside = { DATABASE_URL: await newDatabase(), KEY_DIR: "C:\\keys" };
  expect(await run("npm start", outside)).toEqual(ending(1, /read keys in C:\\keys.*in your profile/));
  expect(existsSync(join(DRIVE, "keys"))).toBe(false);
  expect(await run(`${ROTUNDA} admin make-keys`, { DATA_DIR: "made" })).toEqual(ending(0, /Created keys/));
  cpSync(join(APP_DATA, "made/keys"), join(DRIVE, "keys"), { recursive: true });
  expect(await run("npm start", outside)).toEqual(ending(1, /can be read by others.*in your profile/));
});

it("holds a meeting, and continues it from a backup", async () => {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/graphql`;
  // Secret ballots need TLS, here by a proxy, and outside of tests a database with fsync.
  const settings = { PORT: String(port), PUBLIC_URL: "https://laptop.test", NODE_ENV: "test" };
  const first = { ...settings, MEETING_DATABASE_URL: await newDatabase() };
  const banner = await serve("npm run meeting", first);
  const client = (token?: string): Client => new Client(url, token);
  const signIn = async (code: string): Promise<Client> => client(await client().accessToken(code));
  const { code } = linkIn((await run("npm run meeting -- --new-link", first)).output);
  const table = await startRoundTable({ url, client, signIn, administrator: () => signIn(code) });
  const heads = await table.join("ZM", "KE");
  const ballotId = await table.openBallot({ mode: "SECRET" });

  await step("a secret ballot has its key in no file", async () => {
    expect(readdirSync(join(APP_DATA, ".meeting/keys"))).toEqual(KEYS);
    for (const head of heads) await castSecretVote(head, ballotId, (await optionsOf(head, ballotId)).FOR);
    await table.decide(ballotId);
  });

  await step("the commands that it has printed work as they are", async () => {
    switchOff();
    const servers =
      "SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name ~ '^rotunda [0-9]+$'";
    await eventually(async () => (await query(first.MEETING_DATABASE_URL, servers)).length === 0);
    expect(await run("npm run meeting -- --new-link", first)).toEqual(ending(1, /No meeting runs/));
    // Not while the meeting runs: doctor would ask it with fetch, which fails under Wine 8.
    expect(await run(/Check +(.*doctor)/.exec(banner)![1]!, first)).toEqual(
      ending(0, /complete and private[^]*\n0 errors/),
    );
    expect(await run(/Backup +(.*)/.exec(banner)![1]!, first)).toEqual(ending(0, /rotunda-keys is outside of your/));
    expect(readdirSync(join(CLONE, "rotunda-keys"))).toEqual(KEYS);
  });

  await step("the restored meeting has the result", async () => {
    const second = { ...settings, MEETING_DATABASE_URL: await newDatabase(), DATA_DIR: "second day" };
    cpSync(join(CLONE, "meeting.dump"), join(CLONE, "first day.dump"));
    const restored = await run('npm run restore -- "first day.dump" --keys rotunda-keys', { ...second, MEETING: "on" });
    expect(restored).toEqual(ending(0, /was restored/));
    const recount = /`(.*?recount)`/.exec(restored.output)![1]!;
    expect(await run(recount, second)).toEqual(ending(0, /Recounted 1 ballot/));
    await serve(`${ROTUNDA} meeting`, second);
    const result = await download(table.chair, `/files/ballot-result/${ballotId}/en.pdf`);
    expect((await result.text()).slice(0, 200)).toMatch(/^%PDF/);
  });
});
