import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { MIGRATIONS } from "../../migrations/index.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { readReleaseFile, releasesSince } from "../support/releases.js";

const MIGRATION = /^migrations\/(\d+)-(\w+)\.ts$/;

describe.each(releasesSince("migrations.sha256"))("the migrations of release %s", (version) => {
  const lines = readReleaseFile(version, "migrations.sha256").trim().split("\n");
  const paths = lines.map((line) => line.split("  ")[1]!);
  const migrations = paths.filter((path) => MIGRATION.test(path));

  it("are unchanged, because databases that have run them would not get the change", () => {
    const hashOf = (path: string): string =>
      createHash("sha256")
        .update(readFileSync(join(packageRoot(), path)))
        .digest("hex");
    expect(paths.map((path) => `${hashOf(path)}  ${path}`)).toEqual(lines);
  });

  it("have a checksum for each file in their folders", () => {
    const files = readdirSync(join(packageRoot(), "migrations"), { recursive: true, encoding: "utf8" })
      .map((name) => `migrations/${name}`)
      .filter((path) => /\.\w+$/.test(path) && migrations.some((one) => path.startsWith(one.replace(/\.ts$/, "/"))));
    expect([...migrations, ...files].sort()).toEqual(paths);
  });

  it("run before all later ones, so that new and upgraded databases get the same tables", () => {
    const released = migrations.map((path) => path.replace(MIGRATION, "$2$1"));
    // TypeORM sorts migrations by the number at the end of their names.
    const names = MIGRATIONS.map(({ name }) => name).sort((a, b) => Number(a.slice(-13)) - Number(b.slice(-13)));
    expect(names.slice(0, released.length)).toEqual(released);
  });
});
