// Covers: clients/sdk/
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

const EVENTS = `subscription Events($id: ID!, $after: String) { event: roundTableEvents(roundTableId: $id, after: $after) { seq } }`;

const SUBSCRIPTIONS = `
import { type DocumentNode, parse, print } from "graphql";
import { iterate } from "../../clients/sdk/iterate";
import { followState, type LiveEvent, resume, type ResumeOptions, type Subscribe } from "../../clients/sdk/live";
import type { Operation, Session } from "../../clients/sdk/session";
import { LiveStore, type StoreOptions } from "../../clients/sdk/store";
import type { EventsSubscription } from "./gql/graphql";
declare const session: Session;
/** Accepts neither \`unknown\` nor \`any\`. */
declare function typed<T extends EventsSubscription | null>(data: T, ...ifAny: 0 extends 1 & T ? [never] : []): void;
const query = graphql(${JSON.stringify(EVENTS)});
const { subscribe } = session;
const variables = { id: "1" };
const load = async () => "cursor";
session.resume({ query, variables, load, onEvent: ({ data }) => typed(data) });
session.resumeConference({ query, variables, load: async () => [], onEvent: ({ data }) => typed(data) });
followState({ subscribe, query, variables, onEvent: ({ data }) => typed(data) });
for await (const { data } of iterate({ subscribe, query, variables, load })) typed(data);
const result = await session.request(query, variables);
typed(result);
// @ts-expect-error There is no such variable.
session.resume({ query, variables: { di: "1" }, load, onEvent: () => undefined });
session.resume<EventsSubscription>({ query, variables, load, onEvent: ({ data }) => typed(data) });
session.resume<EventsSubscription>({ query: parse(""), variables, load, onEvent: ({ data }) => typed(data) });
const subscription = { subscribe, query, variables };
const store = new LiveStore({ subscription: { subscribe, query, variables } });
typed(store.getState().data!);
store.onEvent((event) => typed(event));

// What compiles with the SDK of 0.4.0.
typed(new LiveStore<EventsSubscription>({ subscription: { subscribe, query: "" } }).getState().data!);
new LiveStore<{ other: 1 }, EventsSubscription, typeof query>({ subscription });
export const storeOf = <Data, Event>(options: StoreOptions<Data, Event>): LiveStore<Data, Event> => new LiveStore(options);
const counter = new LiveStore({
  subscription,
  load: async (signal) => ({ data: Number(signal.aborted), cursor: "" }),
  apply: (count, events) => (typed(events[0]), count + events.length),
});
export const count: number | undefined = counter.getState().data;

// What compiles with the SDK of 0.3.0.
session.resume<EventsSubscription>({ query: "", variables: { id: 1, after: null }, load, onEvent: ({ data }) => typed(data) });
session.resume({ query: "", variables, load, onEvent: ({ data }: LiveEvent<EventsSubscription>) => typed(data) });
session.resumeConference<EventsSubscription>({ query: "", load: async () => [], onEvent: ({ data }) => typed(data) });
followState<EventsSubscription>({ subscribe, query: "", onEvent: ({ data }) => typed(data) });
iterate<EventsSubscription, string>({ subscribe, query: "", load });
export const transport: Subscribe<string> = subscribe;
export const double: Pick<Session, "subscribe"> = { subscribe: transport };
export const textOf = (one: Operation<object, object>): string => (typeof one === "string" ? one : print(one));
export const pass = <Data>(options: Omit<ResumeOptions<Data, string>, "subscribe">) => session.resume(options);
export const over = <Query>(subscribe: Subscribe<Query>, query: Query) => resume({ subscribe, query, load, onEvent() {} });
export const queryOf = (options: ResumeOptions<object, DocumentNode>): DocumentNode => options.query;
`;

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

it.each(["documentNode", "string"])(
  "the client preset of GraphQL Code Generator makes a typed client from the published schema with the settings of the guide (%s)",
  async (documentMode) => {
    const schema = readFileSync(join(packageRoot(), "schema/schema.graphql"), "utf8");
    const files = await preset.buildGeneratesSection({
      baseOutputDir: `${directory}/gql/`,
      schema: parse(schema),
      schemaAst: buildSchema(schema),
      documents: [OPERATIONS, EVENTS].map((text, index) => ({
        location: `${index}.graphql`,
        document: parse(text),
        rawSDL: text,
      })),
      config: { ...settings.generates["src/gql/"].config, ...(documentMode === "string" && { documentMode }) },
      presetConfig: {},
      plugins: [],
      pluginMap: {},
    });
    for (const file of files) {
      mkdirSync(dirname(file.filename), { recursive: true });
      writeFileSync(file.filename, await codegen(file));
    }
    writeFileSync(join(directory, "app.ts"), APP + SUBSCRIPTIONS);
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
  },
  120_000,
);
