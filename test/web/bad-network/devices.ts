import { setTimeout as sleep } from "node:timers/promises";
import { createTwoFilesPatch } from "diff";
import type { Page, Request } from "playwright-core";
import { openServer, type OpenServer } from "../../support/server.js";
import type { DemoRoundTable } from "../demo-round-table.js";
import { HALL, LAPTOP, PHONE } from "../drafting-round-table.js";
import { eventually, type TestEnvironment, type Visit } from "../environment.js";
import { openNetwork } from "../network.js";
import { isStream } from "../requests.js";
import { contentOf, type Sighting, watchButtons } from "./page-content.js";
import { Wifi } from "./wifi.js";

/** How long a page may need to be up to date: several time limits of a request, with the pauses between them. */
const RECOVERY_MS = 60_000;

interface Role {
  readonly name: string;
  readonly code: string;
  readonly path: string;
  readonly size: Visit;
}

interface Device {
  readonly name: string;
  readonly role: Role;
  readonly page: Page;
  readonly wifi: Wifi;
  readonly sightings: Sighting[];
}

/**
 * Facilitator, phone, laptop and hall, once over each transport. Nobody touches them. They have a node of their own, so that
 * the sitting goes on while it restarts.
 */
export class Devices {
  readonly all: Device[] = [];
  /** For each role, a page with a good connection to the other node. It leaves the app between the comparisons. */
  private readonly references = new Map<Role, Page>();
  private node: OpenServer | undefined;

  constructor(private readonly environment: TestEnvironment) {}

  async open({ id, chair }: DemoRoundTable): Promise<void> {
    const port = await this.restartNode();
    const { accessCode } = await chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    const roles: Role[] = [
      { name: "facilitator", code: "demo-facilitator-africa", path: `/table/${id}`, size: LAPTOP },
      { name: "phone", code: "demo-delegate-zm", path: `/table/${id}`, size: PHONE },
      { name: "laptop", code: "demo-delegate-sn", path: `/table/${id}`, size: LAPTOP },
      { name: "hall", code: accessCode, path: `/hall/${id}`, size: HALL },
    ];
    for (const role of roles) {
      this.references.set(role, await this.visit(role, this.environment.origin));
      await this.leave(this.references.get(role)!);
      for (const transport of ["WebSocket", "server-sent events"]) {
        const wifi = new Wifi(await openNetwork(port), transport === "WebSocket");
        const page = await this.visit(role, wifi.network.origin);
        const sightings: Sighting[] = [];
        this.all.push({ name: `${role.name} over ${transport}`, role, page, wifi, sightings });
        await watchButtons(page, (sighting) => void sightings.push(sighting));
      }
    }
    for (const { page } of this.all)
      await page
        .getByText(/title1|Read the text/)
        .filter({ visible: true })
        .first()
        .waitFor();
  }

  /** Kills the node and starts another. Returns its port. */
  async restartNode(): Promise<number> {
    const { databaseUrl, keyDir } = this.environment.server;
    await this.node?.close();
    const intervals = { closeDueBallots: 1_000, deleteBallotKeys: 1_000 };
    this.node = await openServer({ DEMO: "on", DATABASE_URL: databaseUrl, KEY_DIR: keyDir }, intervals);
    const port = Number(new URL(this.node.url).port);
    for (const { wifi } of this.all) wifi.network.setTarget(port);
    return port;
  }

  /** A page fetches scripts only when it opens, and only those that the browser has not kept. */
  async reload(roleName: string): Promise<void> {
    for (const { page } of this.all.filter(({ role }) => role.name === roleName)) {
      await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
      await page.reload({ waitUntil: "commit" });
    }
  }

  /** Ends the faults, and waits until each page equals a freshly loaded one. Returns the differences that stay. */
  async compare(): Promise<string[]> {
    const found = await Promise.all(
      [...this.references].map(async ([role, fresh]) => {
        const devices = this.all.filter((device) => device.role === role);
        // Meanwhile the faults still hit the requests that follow the last event.
        await this.load(role, fresh);
        const differences = await Promise.all(devices.map((device) => differenceOf(device, fresh)));
        await this.leave(fresh);
        return differences.flatMap((difference) => difference ?? []);
      }),
    );
    return found.flat();
  }

  async close(): Promise<void> {
    for (const { page, wifi } of this.all) await page.close().then(() => wifi.network.close());
    await this.node?.close();
  }

  private async visit({ code, path, size }: Role, origin: string): Promise<Page> {
    const { page, context } = await this.environment.visit(code, path, { ...size, origin, reducedMotion: "reduce" });
    await context.tracing.stop(); // it would copy each page whenever it is compared
    page.setDefaultTimeout(RECOVERY_MS);
    return page;
  }

  /** On the same origin, the page keeps its process, which takes long to start. */
  private async leave(page: Page): Promise<void> {
    await page.goto(`${this.environment.origin}/healthz`);
  }

  /** Waits until the page has no request left, because one that is half loaded could equal one that is stuck. */
  private async load({ path }: Role, page: Page): Promise<void> {
    const pending = new Set<Request>();
    const start = (request: Request): void => void (isStream(request) || pending.add(request));
    const end = (request: Request): void => void pending.delete(request);
    page.on("request", start).on("requestfinished", end).on("requestfailed", end);
    await page.goto(`${this.environment.origin}/en${path}`, { waitUntil: "commit" });
    await page.locator(".facilitator, .delegate, .hall").first().waitFor();
    let quietChecks = 0;
    await eventually(
      `${path} has loaded`,
      async () => (quietChecks = pending.size > 0 ? 0 : quietChecks + 1) > 8,
      RECOVERY_MS,
    );
    page.off("request", start).off("requestfinished", end).off("requestfailed", end);
  }
}

async function differenceOf({ name, page, wifi }: Device, fresh: Page): Promise<string | null> {
  await wifi.recover();
  const faults = wifi.takeLog();
  for (const end = performance.now() + RECOVERY_MS; ; await sleep(500)) {
    const [expected, shown] = await Promise.all([contentOf(fresh), contentOf(page).catch(String)]);
    if (shown === expected && !shown.includes("Loading")) return null;
    if (performance.now() < end) continue;
    const patch = createTwoFilesPatch("freshly loaded", name, expected, shown, "", `faults: ${faults}`, { context: 2 });
    return shown === expected ? `${name} and the fresh page keep loading:${shown}` : patch;
  }
}
