import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

it("deploy/build.sh shows why the `npm ci` of the build has failed", () => {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-build-"));
  try {
    const script = join(folder, "deploy/build.sh");
    cpSync(join(packageRoot(), "deploy/build.sh"), script);
    writeFileSync(join(folder, "package.json"), JSON.stringify({ scripts: { build: "npm ci" } }));
    const env = {
      PATH: process.env["PATH"],
      HOME: folder,
      npm_config_offline: "true",
      npm_config_update_notifier: "false",
    };
    const { status, stderr } = spawnSync("sh", [script, join(folder, "built")], { env, encoding: "utf8" });
    expect(status).toBe(1);
    expect(stderr).toContain("can only install with an existing package-lock.json");
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
