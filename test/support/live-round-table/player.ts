import { randomUUID } from "node:crypto";
import { getNamedType, type GraphQLObjectType, isObjectType } from "graphql";
import { exampleInput } from "../../../clients/playground/inputs.mjs";
import { asRead } from "../as-read.js";
import type { Client } from "../client.js";
import type { TestConference } from "../conference.js";
import { delegationsOf } from "../delegations.js";
import { publishedSchema } from "../published-schema.js";
import { tasksOf } from "../translation-desk.js";
import type { Step } from "./every-mutation.js";

const SENDERS = {
  chair: "facilitator-africa",
  secretariat: "secretariat",
  zm: "head-zm",
  ke: "head-ke",
  ng: "head-ng",
  officer: "officer",
};
const MAX_VERSION = 10;

/** What later steps need of a result, beside the ids of its objects. */
const DETAILS: Record<string, string> = {
  AgendaItem: "regionalItems { breakout { breakoutId: id } }",
  Ballot: "options { optionId: id }",
  Conference: "joining { joiningCode: code } joinRequests { joinRequestId: id }",
  Delegate: "participation { newcomerId: id delegation { newCountryId: id } }",
  Motion: "ballot { ballotId: id }",
  PriorityReport: "topics { reportedTopicId: id }",
  PriorityTable: "rows { rowId: id isArranged }",
  Recommendation: "currentVersion { paragraphs { paragraphId } }",
  RoundTable: "agendaItems { lastItemId: id }",
};

/** Sends steps, and remembers the ids in their results. */
export class Player {
  private constructor(
    private readonly senders: Record<string, Client>,
    readonly ids: Record<string, string>,
  ) {}

  static async at(conference: TestConference): Promise<Player> {
    const senders: Record<string, Client> = {};
    for (const [name, ref] of Object.entries(SENDERS)) senders[name] = await conference.as(ref);
    const read = async (name: string) => {
      const query = `{ roundTable(id: "${conference.roundTableIds.get(name)}") { id region { id } agendaItems { id } } }`;
      return (await senders.secretariat!.send(query)).data.roundTable;
    };
    const [africa, plenary] = [await read("africa"), await read("plenary")];
    const delegations = await delegationsOf(senders.secretariat!, conference);
    return new Player(senders, {
      conferenceId: conference.id,
      roundTableId: africa.id,
      agendaItemId: africa.agendaItems[0].id,
      africaId: africa.id,
      africanItemId: africa.agendaItems[0].id,
      africanRegionId: africa.region.id,
      americasId: conference.roundTableIds.get("americas")!,
      plenaryId: plenary.id,
      plenaryItemId: plenary.agendaItems[0].id,
      otherDelegationId: delegations.get("zm")!.id,
      nigeriaId: delegations.get("ng")!.id,
      nigerianHeadId: delegations.get("ng")!.delegates.get("head")!.delegateId,
    });
  }

  /** Throws if the server takes the step from nobody, or refuses its repetition. */
  async play({ name, input, by, then = {} }: Step): Promise<void> {
    let values = await this.inputFor(name, input);
    const refusals: string[] = [];
    for (const sender of by ? [this.senders[by]!] : Object.values(this.senders)) {
      let result = await asRead(values, (sent) => sender.mutate(name, (values = sent), selectionFor(name)));
      for (let version = 0; result.code === "STALE_VERSION" && version < MAX_VERSION; version += 1)
        result = await sender.mutate(name, Object.assign(values, { expectedVersion: version }), selectionFor(name));
      if (result.code) {
        refusals.push(result.message);
        continue;
      }
      const again = "idempotencyKey" in values && (await sender.mutate(name, values, selectionFor(name)));
      if (again.code) throw new Error(`${name}, repeated with its key: ${again.message}`);
      this.remember(result);
      for (const [to, from] of Object.entries(then)) this.ids[to] = this.ids[from]!;
      return;
    }
    throw new Error(`${name}: ${[...new Set(refusals)].join(" ")}`);
  }

  private async inputFor(name: string, input: Step["input"]): Promise<object> {
    const values: Record<string, unknown> = { ...exampleInput(publishedSchema, name), ...input };
    if ("dryRun" in values) values.dryRun = false;
    if ("idempotencyKey" in fieldsOf(name, "Input")) values.idempotencyKey = randomUUID();
    if ("wordingHash" in values) {
      const tasks = await tasksOf(this.senders.chair!, this.ids.roundTableId!, "FR");
      values.wordingHash = tasks.find(({ subjectId }) => subjectId === this.ids.ideaId).wordingHash;
    }
    return JSON.parse(JSON.stringify(values).replace(/<(\w+)>/g, (placeholder, id) => this.ids[id] ?? placeholder));
  }

  private remember(result: object | null): void {
    if (result && "isArranged" in result && !result.isArranged) return; // no mutation takes such a row
    for (const [key, value] of Object.entries(result ?? {}))
      if (typeof value === "string") this.ids[key] = value;
      else if (typeof value === "object") this.remember(value);
  }
}

function selectionFor(mutation: string): string {
  const objects = Object.values(fieldsOf(mutation, "Success")).flatMap(({ name, type }) => {
    const object = getNamedType(type);
    if (!isObjectType(object)) return [];
    const id = "id" in object.getFields() ? `${name.replace(/s$/, "")}Id: id` : "__typename";
    return `${name} { ${id} ${DETAILS[object.name] ?? ""} }`;
  });
  return `__typename ${objects.join(" ")}`;
}

function fieldsOf(mutation: string, ending: string) {
  const type = publishedSchema.getType(mutation[0]!.toUpperCase() + mutation.slice(1) + ending);
  return (type as GraphQLObjectType).getFields();
}
