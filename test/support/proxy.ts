import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { Agent, request, type RequestOptions } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { packageRoot } from "../../src/platform/package-root.js";
import { eventually } from "./eventually.js";
import { freePort } from "./server-process.js";

export type ProxyName = "nginx" | "caddy";

/** Debian installs nginx in a folder that is not on the PATH of ordinary users. */
const PATH = `${process.env["PATH"]}:/usr/sbin`;

/** Returns whether a proxy is installed. Logs a warning if it is not. */
export function isInstalled(name: ProxyName): boolean {
  if (!spawnSync(name, ["-h"], { env: { PATH } }).error) return true;
  if (process.env["REQUIRE_SERVICES"] === "1") throw new Error(`${name} is not installed.`);
  console.warn(`SKIPPED: ${name} is not installed. REQUIRE_SERVICES=1 makes this a failure.`);
  return false;
}

/** nginx or Caddy as deploy/README.md installs it, with other addresses and paths. nginx starts from Debian's main file. */
export class ReverseProxy {
  readonly origin: string;
  /** The certificate that clients must trust. */
  readonly ca: string;
  private readonly folder = mkdtempSync(join(tmpdir(), "rotunda-proxy-"));
  private readonly agent: Agent;
  private child!: ReturnType<typeof spawn>;
  private exited!: Promise<unknown>;
  private output = "";

  static async start(name: ProxyName, nodePorts: readonly number[]): Promise<ReverseProxy> {
    const proxy = new ReverseProxy(name, nodePorts, await freePort(), await freePort());
    await proxy.run().catch(async (error: unknown) => {
      await proxy.stop();
      throw error;
    });
    return proxy;
  }

  private constructor(
    private readonly name: ProxyName,
    private readonly nodePorts: readonly number[],
    private readonly httpsPort: number,
    readonly httpPort: number,
  ) {
    this.origin = `https://127.0.0.1:${httpsPort}`;
    chmodSync(this.folder, 0o755); // if root starts nginx, its workers run as another user
    const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout privkey.pem";
    const subject = "-subj /CN=test -addext subjectAltName=IP:127.0.0.1";
    const options = { cwd: this.folder, stdio: "pipe" } as const;
    execFileSync("openssl", `req -x509 ${key} ${subject} -out fullchain.pem`.split(" "), options);
    this.ca = readFileSync(join(this.folder, "fullchain.pem"), "utf8");
    this.agent = new Agent({ ca: this.ca, keepAlive: true });
  }

  /** Everything that the proxy has logged. */
  get log(): string {
    const files = readdirSync(this.folder).filter((name) => name.endsWith(".log"));
    return [this.output, ...files.map((name) => readFileSync(join(this.folder, name), "utf8"))].join("\n");
  }

  /** Sends one request. Never repeats it. */
  async send(
    path: string,
    options: RequestOptions = {},
    body?: string | Buffer,
  ): Promise<{ status: number; text: string }> {
    const sent = request(`${this.origin}${path}`, { agent: this.agent, ...options }).end(body);
    const [response] = await once(sent, "response");
    return { status: response.statusCode, text: await text(response) };
  }

  /** Returns the data of an operation. Throws if the status is not 200 or if there are errors. */
  async graphql(
    token: string | null,
    query: string,
    variables: object = {},
    options: RequestOptions = {},
  ): Promise<any> {
    const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
    const post = { ...options, method: "POST", headers: { ...headers, ...options.headers } };
    const response = await this.send("/graphql", post, JSON.stringify({ query, variables }));
    if (response.status !== 200 || JSON.parse(response.text).errors) throw new Error(JSON.stringify(response));
    return JSON.parse(response.text).data;
  }

  /** Makes nginx fail to store large requests, as a full disk does. */
  removeTemporaryFiles(): void {
    rmSync(join(this.folder, "client_body"), { recursive: true });
  }

  async stop(): Promise<void> {
    this.agent.destroy();
    this.child.kill("SIGTERM");
    await this.exited;
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async run(): Promise<void> {
    const args = this.name === "nginx" ? this.configureNginx() : this.configureCaddy();
    // systemd starts a service with this limit of open files.
    this.child = spawn("sh", ["-c", 'ulimit -Sn 1024 && exec "$@"', "sh", this.name, ...args], {
      cwd: this.folder,
      env: { PATH, HOME: this.folder },
    });
    this.exited = once(this.child, "exit");
    for (const stream of [this.child.stdout!, this.child.stderr!]) stream.on("data", (chunk) => (this.output += chunk));
    const isReady = async (): Promise<boolean> => {
      if (this.child.exitCode !== null) throw new Error(`${this.name} has ended:\n${this.output}`);
      return (await this.send("/metrics").catch(() => null)) !== null;
    };
    await eventually(isReady, 60_000, `the start of ${this.name}`);
  }

  private shipped(name: string): string {
    return readFileSync(join(packageRoot(), "deploy", name), "utf8").replace(
      /127\.0\.0\.1:400([12])/g,
      (_, number: string) => `127.0.0.1:${this.nodePorts[Number(number) - 1]}`,
    );
  }

  /** Writes the configuration and returns the arguments of the program. */
  private configureNginx(): string[] {
    const site = this.shipped("nginx.conf")
      .replace("listen 80", `listen 127.0.0.1:${this.httpPort}`)
      .replace("listen 443", `listen 127.0.0.1:${this.httpsPort}`)
      .replace(/listen \[::\].*/g, "")
      .replace(/\/etc\/letsencrypt\/live\/rotunda\.example\.org|\/var\/log\/nginx/g, this.folder);
    const kinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    const folders = kinds.map((kind) => `${kind}_temp_path ${kind};`).join(" ");
    const main = readFileSync("/etc/nginx/nginx.conf", "utf8")
      .replace(/^worker_processes .*/m, "daemon off; worker_processes 1;") // one worker can get all connections
      .replace(/^pid .*/m, "pid nginx.pid;")
      .replace(/^error_log .*/m, "error_log stderr notice;")
      .replaceAll("/var/log/nginx", this.folder)
      .replace("include /etc/nginx/conf.d/*.conf;", `${folders} include rotunda.conf;`)
      .replace("include /etc/nginx/sites-enabled/*;", "");
    writeFileSync(join(this.folder, "rotunda.conf"), site);
    writeFileSync(join(this.folder, "nginx.conf"), main);
    execFileSync(join(packageRoot(), "deploy/prepare-nginx.sh"), [join(this.folder, "nginx.conf")]);
    return ["-p", this.folder, "-c", "nginx.conf", "-e", "stderr"];
  }

  private configureCaddy(): string[] {
    const global = `admin off\n default_bind 127.0.0.1\n http_port ${this.httpPort}\n https_port ${this.httpsPort}`;
    const file = this.shipped("Caddyfile")
      .replace(/^\{$/m, `{\n ${global}`)
      .replace("rotunda.example.org {", "127.0.0.1 {\n tls fullchain.pem privkey.pem");
    writeFileSync(join(this.folder, "Caddyfile"), file);
    return ["run"];
  }
}
