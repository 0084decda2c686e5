import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { useServer } from "../support/server.js";

const server = useServer();

/** Prometheus adds these labels itself. */
const TARGET_LABELS = ["job", "instance"];

it.each(["deploy/grafana-dashboard.json", "deploy/prometheus-alerts.yml", "docs/operating/monitoring.md"])(
  "%s names only metrics and labels that the server has",
  async (file) => {
    await server.client().send("{ __typename }");
    const metrics = await (await fetch(new URL("/metrics", server.url))).text();
    const has = (name: string, label = ""): boolean =>
      new RegExp(`^(# TYPE )?${name}${label ? `{(.*,)?${label}=` : "[{ ]"}`, "m").test(metrics);
    const text = readFileSync(join(packageRoot(), file), "utf8");
    const used = [...text.matchAll(/(?:by \(([^)]*)\) \(\w+\()?\b((?:rotunda|http_server)_\w+)(?:{([^}]*)})?/g)];
    expect(used.length).toBeGreaterThan(3);
    const missing = used.flatMap(([, groups = "", name, filters = ""]) =>
      ["", ...(groups.match(/\w+/g) ?? []), ...(filters.match(/\w+(?=[=!])/g) ?? [])]
        .filter((label) => !TARGET_LABELS.includes(label) && !has(name!, label))
        .map((label) => `${name} ${label}`),
    );
    expect(missing).toEqual([]);
  },
);
