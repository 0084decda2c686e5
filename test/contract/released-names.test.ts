import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { changedCloseCodes, type CloseCodes } from "../../scripts/releases/close-codes.js";
import { changedFreeText, type FreeTextKeys } from "../../scripts/releases/free-text.js";
import { removedExports, type SdkExports, sdkExportsIn } from "../../scripts/releases/sdk-exports.js";

describe("the exports of the SDK", () => {
  const EXPORTS = { ".": { default: "./live.js" }, "./*": { default: "./*.js" } };
  const manifest = (exports: object): string => JSON.stringify({ name: "sdk", exports });
  const FILES = {
    "package.json": manifest(EXPORTS),
    "live.ts": `export * from "./session.js";`,
    "session.ts": "export class Session {} export interface Options {}",
  };

  function exportsWith(changed: Record<string, string>): SdkExports {
    const folder = mkdtempSync(join(tmpdir(), "rotunda-sdk-exports-"));
    try {
      for (const [name, text] of Object.entries({ ...FILES, ...changed })) writeFileSync(join(folder, name), text);
      return sdkExportsIn(folder);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }

  it.each([
    [`export { Session, type Options } from "./session.js"; export const more = 1;`, []],
    [`export { Session } from "./session.js";`, ["type Options"]],
    [`export type * from "./session.js";`, ["value Session"]],
    [`export type { Session, Options } from "./session.js";`, ["value Session"]],
    [`export { Session as Client, type Options } from "./session.js";`, ["type Session", "value Session"]],
  ])("after `%s` lack %j", (text, names) => {
    expect(removedExports(exportsWith({}), exportsWith({ "live.ts": text }))).toEqual(
      ["sdk", "sdk/live"].flatMap((entry) => names.map((name) => `\`${entry}\` no longer exports the ${name}.`)),
    );
  });

  it.each([
    [{ "./*": EXPORTS["./*"] }, "sdk"],
    [{ ...EXPORTS, "./session": null }, "sdk/session"],
  ])("with the entry points %j lack %s", (exports, name) => {
    expect(removedExports(exportsWith({}), exportsWith({ "package.json": manifest(exports) }))).toEqual([
      `The entry point \`${name}\` was removed.`,
    ]);
  });
});

it.each<[CloseCodes, string[]]>([
  [{ slow: 1013, full: 1013, restart: 1012 }, []],
  [{ slow: 4429, full: 1013 }, ["The close code for `slow` changed from 1013 to 4429."]],
  [{ full: 1013 }, ["The close code 1013 for `slow` was removed."]],
])("compares the close codes %j", (current, changes) => {
  expect(changedCloseCodes({ slow: 1013, full: 1013 }, current)).toEqual(changes);
});

it.each<[FreeTextKeys, string[]]>([
  [{ RULED: ["reason"], NEW: ["note"] }, []],
  [{ RULED: ["reason", "note"] }, ["The event RULED has new free text in `note`. Declare a new kind of event for it."]],
  [{ RULED: [] }, ["The event RULED no longer lists `reason` as free text."]],
  [{}, ["The event RULED was removed."]],
])("compares the free text of the events %j", (current, changes) => {
  expect(changedFreeText({ RULED: ["reason"] }, current)).toEqual(changes);
});
