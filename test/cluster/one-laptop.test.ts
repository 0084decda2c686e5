// Covers: cli/meeting.ts cli/doctor/ config.ts main.ts meeting-variables.ts server/meeting/ server/http-server.ts
// Covers: network-variables.ts server/entrance.ts platform/sealing/
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { json, text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { createClient } from "graphql-ws";
import { WebSocket } from "ws";
import { runningServerUrl } from "../../src/embedded-postgres/running-server.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { makeCertificate } from "../support/certificates.js";
import { Client, watchOn } from "../support/client.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { eventually } from "../support/eventually.js";
import { startRoundTable } from "../support/joining.js";
import {
  endMeetings,
  linkIn,
  type Meeting,
  roundTableOf,
  runForMeeting,
  startMeeting,
  temporaryFolder,
} from "../support/meeting.js";
import { castSecretVote, optionsOf, readBallot } from "../support/secret-ballots.js";
import { freePort, startServer } from "../support/server-process.js";

afterAll(endMeetings);

const SIGN_IN = `mutation ($code: String!) { signIn(input: { accessCode: $code }) {
  ... on SignInSuccess { accessToken } ... on DomainError { code } } }`;
const signIn = async ({ url }: Meeting, code: string): Promise<Client> =>
  new Client(url, await new Client(url).accessToken(code));
const isRejected = async ({ url }: Meeting, code: string): Promise<boolean> =>
  (await new Client(url).send(SIGN_IN, { code })).data.signIn.code === "ACCESS_CODE_REJECTED";

/** Runs a command that must succeed, and returns its standard output. */
async function run(dataDir: string, words: string[], environment: Record<string, string> = {}): Promise<string> {
  const { code, out, err } = await runForMeeting(dataDir, words, environment);
  expect({ code, printed: code === 0 ? "" : out + err }).toEqual({ code: 0, printed: "" });
  return out;
}
const newCode = async ({ dataDir }: Meeting): Promise<string> =>
  linkIn(await run(dataDir, ["meeting", "--new-link"])).code;

// Each test continues the one before.
describe("a meeting without a certificate", () => {
  const backups = temporaryFolder();
  let meeting: Meeting;
  let administrator: Client;
  let conferenceId: string;
  const sql = async (statement: string): Promise<any[]> =>
    query((await runningServerUrl(join(meeting.dataDir, "postgres")))!, statement);
  const continues = async (client: Client): Promise<void> =>
    expect(await client.mutate("continueAsSecretariat", { conferenceId }, "accessCode")).toHaveProperty("accessCode");
  beforeAll(async () => void (meeting = await startMeeting()));

  it("prints a link on loopback, the address for phones with the real port, the warning and the commands", () => {
    expect(meeting.link).toBe(`http://127.0.0.1:${meeting.port}/start#code=${meeting.code}`);
    expect(meeting.origin).toBe(`http://laptop.test:${meeting.port}`);
    expect(meeting.output()).toMatch(/is encrypted .* each phone warns once/);
    expect(meeting.output()).toContain(`MEETING=on DATA_DIR=${meeting.dataDir} npm run backup`);
    expect(meeting.output()).not.toMatch(/demo/i);
  });

  it("signs in an administrator once, within an hour", async () => {
    expect(await sql("SELECT FROM one_time_code WHERE expires_at - now() BETWEEN '50 min' AND '1 h'")).toHaveLength(1);
    administrator = await signIn(meeting, meeting.code);
    expect(await isRejected(meeting, meeting.code)).toBe(true);
    const file = readFileSync(join(packageRoot(), "data/example-conference.json"), "utf8");
    conferenceId = (await administrator.mutate("importConference", { file }, "conference { id }")).conference.id;
    await continues(administrator);
  });

  it("serves the manual", async () => {
    expect((await fetch(`http://127.0.0.1:${meeting.port}/docs/using/take-part`)).status).toBe(200);
  });

  it("has no demo and no tools, admits no other page, and does not send browsers to https", async () => {
    const base = `http://127.0.0.1:${meeting.port}`;
    expect(await isRejected(meeting, "demo-admin")).toBe(true);
    expect((await fetch(`${base}/demo/facilitator`, { method: "POST" })).status).toBe(404);
    for (const path of ["/metrics", "/schema.graphql", "/reference/"])
      expect([path, (await fetch(base + path)).status]).toEqual([path, 404]);
    expect(await (await fetch(meeting.url, { headers: { accept: "text/html" } })).text()).not.toContain("<html");
    expect((await administrator.send("{ __schema { types { name } } }")).data).toBeUndefined();
    expect(JSON.stringify(await administrator.send("{ viewr }"))).not.toMatch(/Did you mean|stack/);
    const preflight = { origin: "http://localhost:5173", "access-control-request-method": "POST" };
    expect((await fetch(meeting.url, { method: "OPTIONS", headers: preflight })).status).toBe(403);
    const page = await fetch(`${base}/en/`);
    expect(page.status).toBe(200);
    expect([...page.headers].join()).not.toMatch(/strict-transport|upgrade-insecure/);
  });

  it("gives a phone nothing without encryption but one page, and the API with it", async () => {
    const host = new URL(meeting.origin).host;
    const ask = async (path: string, options: object, send = plainRequest): Promise<string> => {
      const target = { host: "127.0.0.1", port: meeting.port, path, agent: false };
      const [response] = await once(send({ ...target, ...options }).end(), "response");
      expect(response.headers).not.toHaveProperty("strict-transport-security");
      return `${response.statusCode} ${await text(response)}`;
    };
    const [asPage, asProgram] = [
      { headers: { host, accept: "text/html" } },
      { headers: { host, "apollo-require-preflight": "1" } },
    ];
    const page = await ask("/join/", asPage);
    expect(page).toMatch(/^200 [^]*lang="fr"[^]*lang="es"[^]*lang="ar"/);
    const query = "/graphql?query={__typename}";
    for (const path of ["/", "/en/start", "/docs/", "/readyz", query]) {
      expect(await ask(path, asPage)).toBe(page);
      expect(await ask(path, asProgram)).toMatch(/^403 .*Use https/);
    }
    expect(await ask("/graphql", { ...asPage, method: "POST" })).toMatch(/^403 /);
    const [refusal] = await once(new WebSocket(meeting.url, "graphql-transport-ws", { headers: { host } }), "error");
    expect(refusal.message).toContain("403");
    const ca = readFileSync(join(meeting.dataDir, "keys/meeting-certificate.pem"));
    expect(await ask(query, { ...asProgram, ca }, request)).toMatch(/^200 .*Query/);
  });

  it("refuses a secret ballot, and says why", async () => {
    const as = (token?: string): Client => new Client(meeting.url, token);
    const table = await startRoundTable({
      url: meeting.url,
      client: as,
      signIn: (code) => signIn(meeting, code),
      administrator: async () => administrator,
    });
    await table.join("ZM", "KE");
    const obstacle = await table.chair.send("{ viewer { participations { conference { secretBallotObstacle } } } }");
    expect(obstacle.data.viewer.participations).toEqual([{ conference: { secretBallotObstacle: "NO_CERTIFICATE" } }]);
    await expect(table.openBallot({ mode: "SECRET" })).rejects.toThrow(
      /MODE_NOT_AVAILABLE.*no certificate.*NO_CERTIFICATE/,
    );
    await table.openBallot();
  });

  it("gives a new link while it runs, which replaces the unused one and ends no session", async () => {
    const first = await newCode(meeting);
    const second = linkIn(await run(meeting.dataDir, ["meeting", "--new-link"]));
    expect(second.link).toBe(`http://127.0.0.1:${meeting.port}/start#code=${second.code}`);
    expect(await isRejected(meeting, first)).toBe(true);
    await continues(await signIn(meeting, second.code));
    await continues(administrator);
    expect(await sql("SELECT FROM access_code c JOIN account a ON a.id = c.account_id WHERE is_admin")).toHaveLength(1);
    await expect(startMeeting({ dataDir: meeting.dataDir })).rejects.toThrow("npm run meeting -- --new-link");
  });

  it("lets the commands use its data while it runs", async () => {
    const [doctor, recount] = await Promise.all([
      run(meeting.dataDir, ["doctor"], { PORT: String(meeting.port), MEETING_ADDRESS: "laptop.test" }),
      run(meeting.dataDir, ["recount"]),
      run(meeting.dataDir, ["audit", "verify"]),
      run(meeting.dataDir, ["backup", join(backups, "running.dump"), "--keys", join(backups, "keys")]),
    ]);
    expect(recount).toContain("of 2 conferences");
    expect(doctor).toMatch(/^ok +TLS: .*warns once/m);
    expect(doctor).toContain(`Phones get the address ${meeting.origin}.`);
    expect(doctor).toMatch(/^ok +backup:[^]*^ok +PORT: Rotunda runs/m);
  });

  it("lets them use its data after it has stopped, but gives no link", async () => {
    expect(await meeting.stop()).toBe(0);
    await run(meeting.dataDir, ["backup", join(backups, "stopped.dump")]);
    const { code, err } = await runForMeeting(meeting.dataDir, ["meeting", "--new-link"]);
    expect([code, err]).toEqual([1, expect.stringContaining("No meeting runs")]);
  });

  it("keeps its data, its sessions and its administrator over a restart", async () => {
    meeting = await startMeeting({ dataDir: meeting.dataDir });
    await continues(new Client(meeting.url, administrator.token));
    await continues(await signIn(meeting, meeting.code));
  });

  it("gives a link again after the administrator's codes were revoked", async () => {
    const [{ id }] = await sql("SELECT id FROM account WHERE is_admin");
    expect(await run(meeting.dataDir, ["admin", "revoke-codes", "--account", id])).toContain("1 code");
    await continues(await signIn(meeting, await newCode(meeting)));
  });

  it("continues from a backup in another folder", async () => {
    const dataDir = temporaryFolder();
    const printed = await run(dataDir, ["restore", join(backups, "running.dump"), "--keys", join(backups, "keys")]);
    expect(printed).toContain(`MEETING=on DATA_DIR=${dataDir} npm run recount`);
    const restored = await startMeeting({ dataDir });
    await continues(await signIn(restored, restored.code));
    await Promise.all([restored.stop(), meeting.stop()]);
  });
});

describe("a meeting with an installed PostgreSQL", () => {
  it("gives a new link only while it runs, and names its own variable in advice", async () => {
    const database = await emptyDatabase();
    const environment = { MEETING_DATABASE_URL: database.url, KEY_DIR: temporaryFolder() };
    const dataDir = join(temporaryFolder(), "new");
    const meeting = await startMeeting({ dataDir, environment });
    await signIn(meeting, linkIn(await run(dataDir, ["meeting", "--new-link"], environment)).code);
    expect(await query(database.url, "SELECT FROM account WHERE is_admin")).toHaveLength(1);
    await meeting.stop();
    expect((await runForMeeting(dataDir, ["meeting", "--new-link"], environment)).err).toContain("No meeting runs");
    await database.drop();
    for (const command of ["meeting", "recount", "doctor"]) {
      const { code, out, err } = await runForMeeting(dataDir, [command], environment);
      expect([code, out + err]).toEqual([1, expect.stringMatching(/(of|in) MEETING_DATABASE_URL/)]);
    }
  });
});

describe("a meeting and the demo", () => {
  /** Runs `npm start` in the folder, and returns what it has printed. */
  async function startAndStop(dataDir: string): Promise<string> {
    const server = await startServer({ DATA_DIR: dataDir, PORT: String(await freePort()) });
    server.signal("SIGINT");
    await server.exited;
    return server.output();
  }

  it("never share a database", async () => {
    const demoDir = temporaryFolder();
    const [meeting] = await Promise.all([startMeeting(), startAndStop(demoDir)]);
    await meeting.stop();
    expect(await startAndStop(meeting.dataDir)).toContain("There is no conference yet");
    await expect(startMeeting({ dataDir: demoDir })).rejects.toThrow("A meeting needs a folder of its own");
    rmSync(join(meeting.dataDir, "keys"), { recursive: true });
    await expect(startMeeting({ dataDir: meeting.dataDir })).rejects.toThrow(/`MEETING=on DATA_DIR=.* adopt-keys`/);
    const { code, out } = await runForMeeting(demoDir, ["doctor"]);
    expect([code, out]).toEqual([1, expect.stringMatching(/^error +DATA_DIR: .*contains the demo/m)]);
  });
});

describe("a meeting with a certificate", () => {
  const { certificateFile, keyFile, cert } = makeCertificate(temporaryFolder(), "DNS:laptop.test,IP:127.0.0.1");

  it("does not start with one that it cannot use, and doctor says why", async () => {
    const args = ["--certificate", certificateFile, "--key", keyFile, "--address", "other.test"];
    await expect(startMeeting({ args })).rejects.toThrow(/cannot start: .*does not cover other.test[^\n]*\n$/);
    const files = { MEETING_CERTIFICATE: `${certificateFile}.old`, MEETING_KEY: keyFile };
    const { code, out } = await runForMeeting(temporaryFolder(), ["doctor"], files);
    expect([code, out]).toEqual([1, expect.stringMatching(/^error +MEETING: .*does not exist/m)]);
  });

  it("has the key of an open secret ballot in no copy of its folder, and counts the ballot after a kill", async () => {
    const args = ["--certificate", certificateFile, "--key", keyFile];
    const environment = { PORT: String(await freePort()) };
    const [dataDir, copy] = [temporaryFolder(), temporaryFolder()];
    const meeting = await startMeeting({ dataDir, args, environment });
    const table = await roundTableOf(meeting);
    const [zambia, kenya] = await table.join("ZM", "KE");
    const ballotId = await table.openBallot({ mode: "SECRET" });
    const options = await optionsOf(zambia!, ballotId);
    await castSecretVote(zambia!, ballotId, options.FOR);
    expect(readdirSync(dataDir, { recursive: true }).filter((name) => name.includes(ballotId))).toEqual([]);

    await meeting.stop("SIGKILL");
    const restarted = await startMeeting({ dataDir, args, environment });
    expect(await castSecretVote(kenya!, ballotId, options.FOR)).toHaveProperty("receipt");
    await restarted.stop();

    execFileSync("cp", ["-a", `${dataDir}/.`, copy]); // it keeps the owner of the database's files
    const onCopy = await startMeeting({ dataDir: copy, args, environment });
    expect(await table.chair.mutate("closeBallot", { ballotId })).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    await table.chair.mutate("cancelBallot", { ballotId, reason: "The copy has no key." });
    await onCopy.stop();

    const original = await startMeeting({ dataDir, args, environment });
    await table.decide(ballotId);
    expect((await readBallot(table.chair, ballotId)).decision).toMatchObject({ paperCount: 2, outcome: "ADOPTED" });
    await original.stop();
  }, 300_000);

  it("serves requests, WebSockets and event streams over TLS, and ends them in order", async () => {
    const meeting = await startMeeting({ args: ["--certificate", certificateFile, "--key", keyFile] });
    expect(meeting.link).toBe(`https://laptop.test:${meeting.port}/start#code=${meeting.code}`);
    expect(meeting.origin).toBe(`https://laptop.test:${meeting.port}`);
    expect(meeting.output()).not.toContain("read along");
    const variables = { PORT: String(meeting.port), MEETING_CERTIFICATE: certificateFile, MEETING_KEY: keyFile };
    expect(await run(meeting.dataDir, ["doctor"], variables)).toMatch(/^ok +TLS:[^]*^ok +PORT: Rotunda runs/m);

    const url = `https://127.0.0.1:${meeting.port}/graphql`;
    const post = async (body: object, headers: object = {}): Promise<IncomingMessage> => {
      const options = { method: "POST", ca: cert, headers: { "content-type": "application/json", ...headers } };
      return (await once(request(url, options).end(JSON.stringify(body)), "response"))[0];
    };
    const { data }: any = await json(await post({ query: SIGN_IN, variables: { code: meeting.code } }));
    const authorization = `Bearer ${data.signIn.accessToken}`;
    const subscription = { query: "subscription { myNotices { __typename } }", variables: {} };
    const sockets = createClient({
      url: url.replace("https", "wss"),
      webSocketImpl: class extends WebSocket {
        constructor(address: string, protocols: string) {
          super(address, protocols, { ca: cert });
        }
      },
      connectionParams: { authorization },
      retryAttempts: 0,
    });
    const watch = watchOn(sockets, subscription);
    await watch.until(1);
    let streamed = "";
    const stream = await post(subscription, { authorization, accept: "text/event-stream" });
    const streamEnded = once(stream.setEncoding("utf8"), "end");
    stream.on("data", (chunk: string) => (streamed += chunk));
    await eventually(() => streamed.includes("myNotices"));

    expect(await meeting.stop()).toBe(0);
    expect(await watch.ended).toMatchObject({ code: 1012 });
    await streamEnded;
  });
});
