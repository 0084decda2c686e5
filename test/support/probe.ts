import { expect } from "@jest/globals";
import {
  astFromValue,
  getNamedType,
  type GraphQLField,
  type GraphQLInterfaceType,
  type GraphQLNamedType,
  type GraphQLObjectType,
  isLeafType,
  isObjectType,
  isRequiredArgument,
  print,
} from "graphql";
import type { Client } from "./client.js";
import { docxParagraphs } from "./file-contents.js";
import { download } from "./files.js";
import { everyLiveField } from "./live-round-table/every-field.js";
import { publishedSchema as schema, someValue } from "./published-schema.js";

type Field = GraphQLField<unknown, unknown>;

/** Where the events of a round table begin, and the last one, which everybody who is admitted must receive. */
export interface EventRange {
  readonly roundTableId: string;
  readonly after: string;
  readonly last: string;
}

/**
 * Reads all that a client can get without an optional input, and returns it as facts (see `factsOf()`). The fields follow from
 * the schema. It remembers each id and file that any client has met, and asks for them as every later client.
 */
export class Probe {
  /** The address of each file, with its kind. */
  readonly files = new Map<string, string>();
  private readonly ids = new Map<string, Set<string>>();
  private readonly nodeFields = new Map<string, string[]>();
  private readonly liveFields: readonly string[];

  /** `values` are those of required arguments by name, such as the `text` of a search. */
  constructor(private readonly values: Readonly<Record<string, string>>) {
    this.liveFields = everyLiveField(values["parentId"]!);
  }

  /** Reads every field of every object, and then every query with every id that it takes. */
  async readFields(client: Client): Promise<string[]> {
    const facts = await this.readQueries(client, (field) => (idTypeOf(field) ? [] : [{}]));
    const asked = new Set<string>();
    for (let open = this.unasked(asked); open.length > 0; open = this.unasked(asked))
      facts.push(...(await Promise.all(open.map(([type, ids]) => this.readNodes(client, type, ids)))).flat());
    const withIds = (field: Field): object[] => {
      const [argument, type] = idTypeOf(field) ?? [];
      return [...(this.ids.get(type!) ?? [])].map((id) => ({ [argument!]: id }));
    };
    return [...facts, ...(await this.readQueries(client, withIds))];
  }

  /** Replays the events with all their fields, and reads the live queries. Subscribers can share the execution of both. */
  async readEvents(client: Client, conferenceId: string, ranges: readonly EventRange[]): Promise<string[]> {
    const facts: string[] = [];
    const admitted: EventRange[] = [];
    for (const range of ranges) {
      const field = `roundTableEvents(roundTableId: "${range.roundTableId}", after: "${range.after}")`;
      const events = await this.replay(client, field, [range]);
      if (events.length === 0) continue;
      admitted.push(range);
      const live = this.liveFields.map((fields) =>
        receive(client, `liveRoundTable(id: "${range.roundTableId}") { ${fields} }`, () => true),
      );
      facts.push(...factsOf([events, await Promise.all(live)]));
    }
    const after = JSON.stringify(admitted.map((range) => range.after));
    const field = `conferenceEvents(conferenceId: "${conferenceId}", after: ${after})`;
    return admitted.length === 0 ? facts : [...facts, ...factsOf(await this.replay(client, field, admitted))];
  }

  /** Returns the lines of each file that the client gets. A PDF file has the same pages as the DOCX file. */
  async readFiles(client: Client): Promise<Map<string, string[]>> {
    const files = new Map<string, string[]>();
    for (const path of this.files.keys().filter((path) => !path.endsWith(".pdf"))) {
      const response = await download(client, path);
      const content = Buffer.from(await response.arrayBuffer());
      expect([200, 401, 404]).toContain(response.status);
      if (response.ok)
        files.set(path, path.endsWith(".docx") ? await docxParagraphs(content) : content.toString().split("\n"));
    }
    return files;
  }

  private unasked(asked: Set<string>): [string, string[]][] {
    const open = [...this.ids].map(([type, ids]): [string, string[]] => [type, [...ids.difference(asked)]]);
    for (const id of open.flatMap(([, ids]) => ids)) asked.add(id);
    return open.filter(([, ids]) => ids.length > 0);
  }

  private async readNodes(client: Client, name: string, ids: readonly string[]): Promise<string[]> {
    const documents = this.nodeFields
      .getOrInsertComputed(name, () => pack(this.selectionsOf(typeOf(name))))
      .map((fields) => `query($ids: [ID!]!) { nodes(ids: $ids) { ... on ${name} { id ${fields} } } }`);
    return (await Promise.all(documents.map((document) => this.send(client, document, { ids })))).flat();
  }

  /** A document has each query once, so the n-th ids of all queries go together. */
  private async readQueries(client: Client, inputsOf: (field: Field) => object[]): Promise<string[]> {
    const rounds: string[][] = [];
    for (const field of QUERIES)
      for (const [index, input] of inputsOf(field).entries())
        (rounds[index] ??= []).push(...this.select(field, [], input));
    return (
      await Promise.all(rounds.flatMap((round) => pack(round)).map((fields) => this.send(client, `{ ${fields} }`)))
    ).flat();
  }

  private async send(client: Client, document: string, variables = {}): Promise<string[]> {
    const { status, data, errors } = await client.send(document, variables);
    if (status === 401) return [];
    expect(errors).toBeUndefined();
    JSON.stringify(data, (_key, value) => (this.remember(value), value));
    return factsOf(Object.values(data));
  }

  private remember(value: any): void {
    const name: string | undefined = value?.__typename;
    if (name === "DocumentFile") this.files.set(value.path, value.kind);
    if (name && isNode(typeOf(name))) this.ids.set(name, (this.ids.get(name) ?? new Set<string>()).add(value.id));
  }

  /** Returns nothing if the subscription is refused. The first replay finds the types whose fields the others select. */
  private async replay(client: Client, field: string, ranges: readonly EventRange[]): Promise<unknown[]> {
    const isComplete = (events: any[]): boolean =>
      ranges.every(({ last }) => events.some(({ cursor }) => cursor === last));
    const names = (await receive(client, `${field} { __typename cursor }`, isComplete)).map((one) => one.__typename);
    const common = typeOf("RoundTableEvent");
    const selections = [...new Set(names)].map(typeOf).flatMap((type) =>
      fieldsOf(type)
        .filter(({ name }) => !(name in common.getFields()))
        .flatMap((own) => this.select(own, []))
        .map((fields) => `... on ${type.name} { ${fields} }`),
    );
    const shared = this.selectionsOf(common).join(" ");
    const replays = pack(selections).map((fields) => receive(client, `${field} { ${shared} ${fields} }`, isComplete));
    return (await Promise.all(replays)).flat();
  }

  /** The values of an object stay together, and each way to further objects is a selection of its own. */
  private selectionsOf(type: GraphQLObjectType, above: readonly string[] = []): string[] {
    const select = (field: Field): string[] => this.select(field, [...above, type.name]);
    const { true: leaves = [], false: ways = [] } = Object.groupBy(fieldsOf(type), (field) => `${isLeaf(field)}`);
    return [["__typename", ...leaves.flatMap(select)].join(" "), ...ways.flatMap(select)];
  }

  /** Stops at a `Node`, which is read by its id later, and at a repeated type. Their words are read at once. */
  private select(field: Field, above: readonly string[], input: object = {}): string[] {
    const values = { ...this.values, ...input };
    const given = field.args
      .filter(isRequiredArgument)
      .map(({ name, type }) => `${name}: ${print(astFromValue(someValue(type, values, name), type)!)}`);
    const call = given.length > 0 ? `${field.name}(${given.join()})` : field.name;
    const type = getNamedType(field.type);
    if (isLeafType(type)) return [call];
    if (!isObjectType(type)) return [`${call} { __typename ${type.name === "Node" ? "id" : ""} }`];
    const inner =
      isNode(type) || above.includes(type.name) ? [wordsOf(type)] : pack(this.selectionsOf(type, above), 400);
    return inner.map((fields) => `${call} { ${fields} }`);
  }
}

/**
 * A fact has the values of one object, of the single objects in it and of the objects above it, but none of its neighbours in
 * a list. So two values are in one fact if the response links them, as an idea and its author.
 */
function factsOf(value: unknown, above = ""): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => factsOf(item, above));
  const lists: unknown[] = [];
  const own = JSON.stringify(value, (_key, inner) => (Array.isArray(inner) ? void lists.push(inner) : inner));
  return [above + own, ...factsOf(lists, above + own)];
}

/** Returns the results of a subscription until they are complete; none if it is refused. */
async function receive(client: Client, field: string, isComplete: (results: any[]) => boolean): Promise<any[]> {
  const watch = client.subscribe(`subscription { ${field} }`);
  const results: any[] = [];
  do {
    await Promise.race([watch.until(results.length + 1, 30_000), watch.ended]);
    const message = watch.messages[results.length];
    if (!message?.data) {
      const end: any = message?.errors ?? (await watch.ended);
      expect(["NOT_FOUND", 4401, 4403]).toContain(end[0]?.extensions.code ?? end.code);
      return [];
    }
    expect(message.errors).toBeUndefined();
    results.push(Object.values(message.data)[0]);
  } while (!isComplete(results));
  watch.stop();
  return results;
}

const typeOf = (name: string): GraphQLObjectType => schema.getType(name) as GraphQLObjectType;
const fieldsOf = (type: GraphQLObjectType): Field[] => Object.values(type.getFields());
const isLeaf = ({ type }: Field): boolean => isLeafType(getNamedType(type));
const isNode = (type: GraphQLNamedType): boolean =>
  isObjectType(type) && schema.isSubType(schema.getType("Node") as GraphQLInterfaceType, type);

/** `readNodes()` sends `nodes`. Queries that take a secret are for people who have not signed in. */
const QUERIES = fieldsOf(schema.getQueryType()!).filter(
  ({ name, args }) => !/^nodes?$/.test(name) && !args.some((argument) => /^(secret|code|token)$/.test(argument.name)),
);

/** The limit on rows lets an operation read `setUpFile` only once. */
function wordsOf(type: GraphQLObjectType): string {
  const words = fieldsOf(type).filter(
    ({ name, type, args }) =>
      /^(ID|String)!?$/.test(String(type)) && !args.some(isRequiredArgument) && name !== "setUpFile",
  );
  return ["__typename", ...words.map(({ name }) => name)].join(" ");
}

/** Returns the argument of a query that takes an id, and the type of the object that it names. */
function idTypeOf({ args, type }: Field): [string, string] | null {
  const name = args.find((argument) => String(argument.type) === "ID!")?.name;
  if (!name) return null;
  return [name, name === "id" ? getNamedType(type).name : name[0]!.toUpperCase() + name.slice(1, -2)];
}

/** Joins selections, as far as the server's limit of 1,000 tokens allows. */
function pack(selections: readonly string[], maxTokens = 850): string[] {
  const packed: string[][] = [];
  let room = 0;
  for (const selection of selections) {
    const tokens = selection.match(/"[^"]*"|\w+|\.{3}|[^\s\w,]/g)!.length;
    if (tokens > room) {
      packed.push([]);
      room = maxTokens;
    }
    packed.at(-1)!.push(selection);
    room -= tokens;
  }
  return packed.map((part) => part.join(" "));
}
