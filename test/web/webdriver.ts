import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe } from "@jest/globals";
import { freePort } from "../support/server-process.js";
import { eventually } from "./environment.js";

export const FIREFOX = {
  name: "Firefox",
  programs: ["firefox-esr", "geckodriver"],
  command: ["geckodriver", "--websocket-port=0"],
  // Without DNS, Firefox does not reach the services of Mozilla.
  capabilities: { "moz:firefoxOptions": { args: ["-headless"], prefs: { "network.dns.disabled": true } } } as object,
};
export const WEBKIT = {
  name: "WebKit",
  programs: ["WebKitWebDriver", "xvfb-run"],
  command: ["xvfb-run", "--auto-servernum", "WebKitWebDriver"],
  capabilities: {},
};

/** Like `describe`, with a browser that runs during its tests. Skipped with a warning if its programs are missing. */
export function describeIn(
  { name, programs, command, capabilities }: typeof FIREFOX,
  subject: string,
  more: object,
  define: (browser: () => WebDriver) => void,
): void {
  const missing = programs.filter((program) => spawnSync("which", [program]).status !== 0).join(" and ");
  const hint = `${name} is not tested without ${missing}. Run: bash .ci/install-tools all`;
  if (missing && process.env["REQUIRE_SERVICES"] === "1") throw new Error(hint);
  if (missing) console.warn(`SKIPPED: ${hint}`);
  (missing ? describe.skip : describe)(`${subject} in ${name}`, () => {
    let browser: WebDriver;
    beforeAll(() => (browser = new WebDriver()).start(command, { ...capabilities, ...more }));
    afterAll(() => browser.close());
    define(() => browser);
  });
}

/** A browser that is controlled over W3C WebDriver. Playwright needs its own builds of Firefox and WebKit. */
export class WebDriver {
  private readonly home = mkdtempSync(join(tmpdir(), "rotunda-browser-"));
  private driver: ChildProcess | undefined;
  private url = "";
  private output = "";

  /** Starts the driver with a command, and the browser with it. Call `close` also if this fails. */
  async start([program, ...args]: readonly string[], capabilities: object): Promise<void> {
    const port = await freePort();
    const env = { PATH: process.env["PATH"], HOME: this.home, TMPDIR: this.home };
    // In a process group of its own, so that the browser and its display end with it.
    this.driver = spawn(program!, [...args, `--port=${port}`], { env, detached: true });
    for (const stream of [this.driver.stdout!, this.driver.stderr!]) stream.on("data", (text) => (this.output += text));
    this.url = `http://127.0.0.1:${port}`;
    await eventually(`${program} listens`, async () => (await fetch(`${this.url}/status`)).ok);
    const { sessionId } = await this.send("/session", { capabilities: { alwaysMatch: capabilities } });
    this.url += `/session/${sessionId}`;
    await this.send("/timeouts", { implicit: 45_000 });
  }

  async visit(url: string): Promise<void> {
    await this.send("/url", { url });
  }

  /** Waits for an element, and returns its reference. */
  async find(selector: string): Promise<string> {
    return Object.values<string>(await this.send("/element", { using: "css selector", value: selector }))[0]!;
  }

  async click(selector: string): Promise<void> {
    await this.send(`/element/${await this.find(selector)}/click`, {});
  }

  async type(selector: string, text: string): Promise<void> {
    await this.send(`/element/${await this.find(selector)}/value`, { text });
  }

  /** Presses a letter together with Ctrl. */
  async pressControl(letter: string): Promise<void> {
    const keys = ["\ue009", letter];
    const actions = ["keyDown", "keyUp"].flatMap((type) => keys.map((value) => ({ type, value })));
    await this.send("/actions", { actions: [{ type: "key", id: "keyboard", actions }] });
  }

  evaluate(expression: string): Promise<unknown> {
    return this.send("/execute/sync", { script: `return ${expression}`, args: [] });
  }

  async close(): Promise<void> {
    await fetch(this.url, { method: "DELETE", signal: AbortSignal.timeout(10_000) }).catch(() => undefined);
    if (this.driver?.pid && this.driver.exitCode === null) {
      process.kill(-this.driver.pid);
      await once(this.driver, "exit");
    }
    rmSync(this.home, { recursive: true, force: true, maxRetries: 10 });
  }

  private async send(path: string, parameters: object): Promise<any> {
    const [headers, body] = [{ "content-type": "application/json" }, JSON.stringify(parameters)];
    const signal = AbortSignal.timeout(90_000);
    const response = await fetch(this.url + path, { method: "POST", headers, body, signal });
    const { value } = (await response.json()) as { value: any };
    if (!response.ok)
      throw new Error(`${path} ${body}: ${value.error}. ${value.message}\n${this.output.slice(-1_000)}`);
    return value;
  }
}
