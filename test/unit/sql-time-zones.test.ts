import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

// Node checks the time zone of a conference. PostgreSQL knows other names, depending on its system.
it("gives PostgreSQL no time zone but UTC", () => {
  const source = join(packageRoot(), "src");
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  const uses = files.flatMap((file) =>
    [...readFileSync(join(source, file), "utf8").matchAll(/(?:TIME ZONE\s+|\btimezone\()([\w'.$/]+)/g)].map(
      ([, zone]) => ({ file, zone }),
    ),
  );
  expect(uses.length).toBeGreaterThan(0);
  expect(uses.filter(({ zone }) => zone !== "'UTC'")).toEqual([]);
});
