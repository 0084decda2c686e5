// Covers: deploy/prometheus-alerts.yml server/metrics.ts server/health-metrics.ts platform/monitoring/
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { ALERT_CASES, type Series } from "../support/alert-cases.js";
import { useServer } from "../support/server.js";

const RULES = join(packageRoot(), "deploy/prometheus-alerts.yml");
/** The client library gives these gauges the ending of counters. They are released, so their names stay. */
const MISNAMED = /^rotunda_nodejs_active_(handles|requests|resources)_total /;

const promtool = (args: string[], input = "") => spawnSync("promtool", args, { input, encoding: "utf8" });
const isMissing = promtool(["--version"]).error !== undefined;
if (isMissing && process.env["REQUIRE_SERVICES"] === "1") throw new Error("promtool is not installed.");
if (isMissing) console.warn("SKIPPED: promtool is not installed. REQUIRE_SERVICES=1 makes this a failure.");

it("each rule has a case that fires and one that stays quiet", () => {
  const rules = [...readFileSync(RULES, "utf8").matchAll(/- alert: (\w+)/g)].map(([, name]) => name);
  const tested = Object.entries(ALERT_CASES).filter(([, { fires, quiet }]) => fires.length > 0 && quiet.length > 0);
  expect(tested.map(([name]) => name).toSorted()).toEqual(rules.toSorted());
});

(isMissing ? describe.skip : describe)("promtool", () => {
  const server = useServer();
  const directory = mkdtempSync(join(tmpdir(), "rotunda-alerts-"));
  afterAll(() => rmSync(directory, { recursive: true }));

  function expectAccepted(...args: string[]): void {
    const { status, stdout, stderr } = promtool(args);
    expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: expect.stringContaining("SUCCESS") });
  }

  it("accepts the rules", () => expectAccepted("check", "rules", RULES));

  it("finds that each rule fires once in its faults, and never in its quiet cases", () => {
    const tests = Object.entries(ALERT_CASES).flatMap(([alert, { minute, interval = "1m", fires, quiet }]) => {
      const firing = `ALERTS{alertname="${alert}", alertstate="firing"}`;
      return [
        ...fires.map((series) => testOf(series, `count(${firing})`, minute, [{ labels: "{}", value: 1 }])),
        ...quiet.map((series) => testOf(series, `count_over_time(${firing}[1h])`, 60, [])),
      ].map((test) => ({ ...test, interval }));
    });
    const file = join(directory, "tests.yml");
    writeFileSync(file, JSON.stringify({ rule_files: [RULES], evaluation_interval: "1m", tests }));
    expectAccepted("test", "rules", file);
  });

  it("accepts the metrics of a server", async () => {
    await server.client().send("{ __typename }");
    const metrics = await (await fetch(new URL("/metrics", server.url))).text();
    expect(metrics).toContain("\nrotunda_ready 1\n");
    const { stdout, stderr } = promtool(["check", "metrics"], metrics);
    expect((stdout + stderr).split("\n").filter((line) => line !== "" && !MISNAMED.test(line))).toEqual([]);
  });
});

function testOf(series: Series, expr: string, minute: number, samples: object[]): object {
  return {
    name: JSON.stringify(series),
    input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
    promql_expr_test: [{ expr, eval_time: `${minute}m`, exp_samples: samples }],
  };
}
