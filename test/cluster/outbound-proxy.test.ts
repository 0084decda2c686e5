// Covers: docs/operating/deployment.md Dockerfile extensions/webhooks/post-json.ts extensions/mail/ platform/auth/identity-provider.ts domain/translation-desk/engine/translate.ts platform/monitoring/traces.ts
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { promisify } from "node:util";
import { afterAll, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { makeCertificate } from "../support/certificates.js";
import { runCommand } from "../support/command.js";
import { eventually } from "../support/eventually.js";
import { MailDesk } from "../support/mail.js";
import { openServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { completion } from "../support/translation-engine.js";
import { createWebhook, Receiver, WEBHOOKS_ON } from "../support/webhooks.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-outbound-"));
const { cert, key, certificateFile } = makeCertificate(folder, "IP:127.0.0.1");
const listen = async (server: Server): Promise<number> => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
};

/** The local ports of the proxy's connections to the service. */
const tunnels = new Set<number | undefined>();
/** For each first part of a path, how its last request has arrived. */
let ways: Record<string, "proxy" | "direct"> = {};

/** Plays the identity provider, the token endpoint, the engine, the collector and the receiver of a webhook. */
const service = createTlsServer({ cert, key }, ({ url, socket }, response) => {
  const [, name] = url!.split("/");
  ways[name] = tunnels.has(socket.remotePort) ? "proxy" : "direct";
  const answers: Record<string, unknown> = {
    login: { issuer: `${origin}/login`, authorization_endpoint: `${origin}/login/authorize` },
    token: { access_token: "token" },
    engine: completion("Les délégations se réuniront de nouveau dans trois mois.").body,
  };
  response.setHeader("content-type", "application/json").end(JSON.stringify(answers[name] ?? {}));
});
const port = await listen(service);
const origin = `https://127.0.0.1:${port}`;

/** Demands a password, and connects only to the service. */
const proxy = createServer((_request, response) => response.writeHead(403).end());
proxy.on("connect", ({ url, headers }, client) => {
  if (url !== `127.0.0.1:${port}` || headers["proxy-authorization"] !== `Basic ${btoa("user:p@ss")}`)
    return void client.on("error", () => undefined).end("HTTP/1.1 403 Forbidden\r\n\r\n");
  const upstream = connect(port, "127.0.0.1", () => {
    const { localPort } = upstream;
    tunnels.add(localPort);
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(client, upstream, client, () => tunnels.delete(localPort));
  });
});
const proxyUrl = `http://user:p%40ss@127.0.0.1:${await listen(proxy)}`;
const PROXY = { NODE_USE_ENV_PROXY: "1", HTTPS_PROXY: proxyUrl, HTTP_PROXY: proxyUrl };

const smtp = await new TestSmtpServer({ authMethods: ["XOAUTH2"] }).start();
const receiver = await new Receiver().open();
const settings = {
  ...PROXY,
  ...WEBHOOKS_ON,
  ...smtp.environment(),
  NODE_EXTRA_CA_CERTS: certificateFile,
  OIDC_ISSUER: `${origin}/login`,
  OIDC_CLIENT_ID: "rotunda",
  OIDC_CLIENT_SECRET: "secret",
  OIDC_REDIRECT_URI: "https://rotunda.example.org/",
  SMTP_URL: `smtp://rotunda@127.0.0.1:${smtp.port}`,
  SMTP_OAUTH_TOKEN_URL: `${origin}/token`,
  SMTP_OAUTH_CLIENT_ID: "rotunda",
  SMTP_OAUTH_CLIENT_SECRET: "secret",
  SMTP_OAUTH_SCOPE: "mail",
  TRANSLATION_URL: `${origin}/engine/v1`,
  OTEL_EXPORTER_OTLP_ENDPOINT: `${origin}/traces`,
};
const server = await openServer(settings, { pollMails: 10, pollWebhooks: 30 });

afterAll(async () => {
  await server.close();
  await smtp.stop();
  receiver.close();
  for (const listener of [service, proxy]) listener.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

it("a server uses the proxy for sign-on, mail tokens and traces, but not for mails and webhooks", async () => {
  const started = await fetch(new URL("/single-sign-on/start", server.url), { method: "POST", body: "{}" });
  expect(await started.json()).toMatchObject({ authorizationUrl: expect.stringContaining(`${origin}/login/`) });

  const desk = await MailDesk.open(server);
  await desk.addressHeads("ZM");
  await desk.invite();
  await desk.waitFor(1, "DELIVERED");

  const { conference, secretariat } = desk;
  const input = { conferenceId: conference.id, eventTypes: ["ROUND_TABLE_OPENED"] };
  const secure = await createWebhook(secretariat, { ...input, url: `${origin}/webhook` });
  const plain = await createWebhook(secretariat, { ...input, url: receiver.url });
  await secretariat.mutate("openRoundTable", { roundTableId: conference.roundTableIds.get("africa") });
  await Promise.all([secure.delivered(1), plain.delivered(1)]);

  await eventually(() => "traces" in ways, 30_000, "a trace");
  expect(ways).toEqual({ login: "proxy", token: "proxy", traces: "proxy", webhook: "direct" });
});

it.each([
  ["proxy", {}],
  ["direct", { NO_PROXY: "localhost,127.0.0.1" }],
  ["direct", { NODE_USE_ENV_PROXY: "" }],
])("doctor reaches the provider, the token endpoint and the engine by the way '%s' with %j", async (way, changes) => {
  ways = {};
  const { out } = await runCommand(server, "doctor", [], { ...settings, PORT: "0", ...changes });
  for (const subject of ["OIDC_ISSUER", "SMTP_URL", "TRANSLATION_URL"])
    expect(out).toMatch(new RegExp(`^ok +${subject}:`, "m"));
  expect(ways).toMatchObject({ login: way, token: way, engine: way });
});

it("the health check of the image does not ask the proxy", async () => {
  const dockerfile = readFileSync(join(packageRoot(), "Dockerfile"), "utf8");
  const [, ...args] = JSON.parse(/^HEALTHCHECK [^[]+(.+)/m.exec(dockerfile)![1]);
  const env = { ...PROXY, PORT: new URL(server.url).port };
  await expect(promisify(execFile)(process.execPath, args, { env })).resolves.toBeDefined();
});
