// Covers: releases/ schema/schema.graphql clients/sdk/
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "@jest/globals";
import { buildSchema, isInputObjectType, isRequiredInputField } from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { readReleaseFile, releasePath, releasesSince } from "../support/releases.js";

const root = packageRoot();
const folder = mkdtempSync(join(tmpdir(), "rotunda-sdk-programs-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Programs have a label for each member of these unions, so a new member breaks them. */
const UNIONS = `import type { EndReason, LiveState, LoadReason } from "rotunda-sdk";
export const states: Record<LiveState, 0> = { connecting: 0, "catching up": 0, live: 0, reloading: 0, ended: 0 };
export const ends: Record<EndReason, 0> = { REVOKED: 0, NOT_FOUND: 0, UNAUTHENTICATED: 0, COMPLETED: 0, REFUSED: 0, FAILED: 0, STOPPED: 0 };
export const loads: Record<LoadReason, 0> = { START: 0, CURSOR_EXPIRED: 0, CURSOR_AHEAD: 0, EPOCH_CHANGED: 0, ROUND_TABLE_JOINED: 0 };`;

/** The changelog lists these as exceptions. */
const NOW_OPTIONAL = [
  "FileTranslationInput.isConformed",
  "RuleOnAmendmentInput.isInOrder",
  "ProposeAmendmentInput.kind",
  "ReadDelegateListInput.file",
];

it("the programs of each released SDK compile with the current package", () => {
  const project = join(folder, "project");
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  execFileSync(process.execPath, [join(root, "clients/sdk/build.mjs"), join(project, "node_modules")]);
  for (const version of releasesSince("sdk-exports.json")) {
    cpSync(releasePath(version, "sdk-program"), join(project, version), { recursive: true });
    writeFileSync(join(project, version, "required-fields.ts"), readRequiredFields(version));
  }
  writeFileSync(join(project, "unions.ts"), UNIONS);
  const compilerOptions = { strict: true, noEmit: true, skipLibCheck: true, target: "es2022", module: "preserve" };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const compiler = join(root, "node_modules/typescript-7/bin/tsc");
  const { stdout, status } = spawnSync(process.execPath, [compiler], { cwd: project, encoding: "utf8" });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
}, 120_000);

/** Returns a program that reads each required input field of a release. GraphQL lets them become optional; TypeScript does not. */
function readRequiredFields(version: string): string {
  const types = Object.values(buildSchema(readReleaseFile(version, "schema.graphql")).getTypeMap());
  const lines = types.filter(isInputObjectType).flatMap((input) =>
    Object.values(input.getFields())
      .filter((field) => isRequiredInputField(field) && !NOW_OPTIONAL.includes(`${input.name}.${field.name}`))
      .map(({ name }) => `(input: Schema.${input.name}): { ${name}: {} } => input;`),
  );
  return ['import type * as Schema from "rotunda-sdk/schema";', ...lines].join("\n");
}
