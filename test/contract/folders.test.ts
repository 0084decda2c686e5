import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

const entriesBelow = (folder) => readdirSync(join(packageRoot(), folder), { recursive: true, withFileTypes: true });

it("no folder of the server or the web app has more than 35 files side by side", () => {
  const files = ["src", "clients/web/src"].flatMap(entriesBelow).filter((entry) => entry.isFile());
  const crowded = [...Map.groupBy(files, ({ parentPath }) => parentPath)].filter(([, inside]) => inside.length > 35);
  expect(crowded.map(([folder]) => folder).filter((folder) => basename(folder) !== "generated")).toEqual([]);
});

it("the main nouns have folders of their name", () => {
  const folders = entriesBelow("src/domain").flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  const nouns = ["regions", "round-table", "agenda-items", "recommendation", "comments", "votes"];
  expect(nouns.filter((noun) => !folders.includes(noun))).toEqual([]);
});
