import { mkdtempSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "@jest/globals";
import { preset } from "@graphql-codegen/client-preset";
import { codegen } from "@graphql-codegen/core";
import { buildSchema, parse } from "graphql";
import ts from "typescript";
import settings from "../../clients/examples/codegen.js";
import { packageRoot } from "../../src/platform/package-root.js";

// Inside of the project, so that TypeScript finds the packages.
const directory = mkdtempSync(join(packageRoot(), "dist/client-preset-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const OPERATIONS = `
  query Agenda($id: ID!) {
    roundTable(id: $id) { title startsAt state agendaItems { title recommendations { title state } } }
  }
  mutation Vote($input: CastVoteInput!) {
    castVote(input: $input) {
      __typename
      ... on CastVoteSuccess { ballot { turnout { voted } } }
      ... on DomainError { reason message }
    }
  }`;

/** What a client developer writes. The line that must not compile shows that the types are not `any`. */
const APP = `
import { graphql } from "./gql/index";
import type { AgendaQuery, VoteMutation } from "./gql/graphql";
export const document = graphql(${JSON.stringify(OPERATIONS)});
export const titles = (data: AgendaQuery): string[] => data.roundTable?.agendaItems.map(({ title }) => title) ?? [];
export const refusal = ({ castVote }: VoteMutation): string | null =>
  castVote.__typename === "CastVoteSuccess" ? null : castVote.message;
export const start = (data: AgendaQuery): string | null | undefined => data.roundTable?.startsAt;
// @ts-expect-error A time is a string.
export const time = (data: AgendaQuery): number | null | undefined => data.roundTable?.startsAt;
// @ts-expect-error There is no such field.
export const wrong = (data: AgendaQuery) => data.roundTable?.titel;
`;

it("the client preset of GraphQL Code Generator makes a typed client from the published schema with the settings of the guide", async () => {
  const schema = readFileSync(join(packageRoot(), "schema/schema.graphql"), "utf8");
  const files = await preset.buildGeneratesSection({
    baseOutputDir: `${directory}/gql/`,
    schema: parse(schema),
    schemaAst: buildSchema(schema),
    documents: [{ location: "operations.graphql", document: parse(OPERATIONS), rawSDL: OPERATIONS }],
    config: settings.generates["src/gql/"].config,
    presetConfig: {},
    plugins: [],
    pluginMap: {},
  });
  for (const file of files) {
    mkdirSync(dirname(file.filename), { recursive: true });
    writeFileSync(file.filename, await codegen(file));
  }
  writeFileSync(join(directory, "app.ts"), APP);
  const program = ts.createProgram([join(directory, "app.ts")], {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    target: ts.ScriptTarget.ES2023,
    types: [],
  });
  const problems = ts
    .getPreEmitDiagnostics(program)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, " "));
  expect(problems).toEqual([]);
}, 120_000);
