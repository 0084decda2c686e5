import { expect } from "@jest/globals";
import { type GraphQLObjectType, isLeafType } from "graphql";
import { applyPatch } from "../../../clients/sdk/patches.js";
import { changeRule } from "../built-schema.js";
import type { Client, Watch } from "../client.js";
import { eventually } from "../eventually.js";
import type { TestServer } from "../server.js";
import { everyLiveField, ROUND_TABLE, typeOf } from "./every-field.js";

const NEVER = 3_600_000;
/** For a server on which only events change a live result, and at once. */
export const WITHOUT_REFRESH = { liveQueryRefresh: NEVER, liveQueryBurst: NEVER, liveQueryPause: 0 };

interface Followed {
  readonly fields: string;
  readonly watch: Watch;
  data?: any;
  /** The result of the last comparison. */
  compared?: any;
}

/** One viewer who follows every live field of a round table, with patches. */
export class LiveScreen {
  private readonly followed: Followed[];
  private heads: Record<string, number> = {};

  constructor(
    private readonly server: Pick<TestServer, "sql">,
    private readonly client: Client,
    private readonly id: string,
    agendaItemId: string,
  ) {
    this.followed = everyLiveField(agendaItemId).map((fields) => {
      const query = `subscription { roundTable: liveRoundTable(id: "${id}") { ${fields} } }`;
      return { fields, watch: client.subscribe(query, {}, undefined, { patches: true }) };
    });
  }

  /**
   * Waits until the live result equals a fresh query. Returns the fields that have changed since the last call, and expects
   * that each of them would also have been executed again if it were selected alone.
   */
  async expectCurrent(step: string): Promise<string[]> {
    const paths = (await Promise.all(this.followed.map((followed) => this.compare(followed, step)))).flat();
    const events = await this.server.sql(
      `SELECT topic_id, seq::int, e.kind, e.body AS payload FROM live_event e JOIN round_table t ON t.conference_id = e.scope_id
       WHERE t.id = $1 AND seq > coalesce(($2::jsonb ->> topic_id::text)::int, 0)
         AND (topic_id IN (t.id, t.conference_id) OR e.kind = 'POLLS_CHANGED') ORDER BY seq`,
      [this.id, this.heads],
    );
    for (const { topic_id, seq } of events) this.heads[topic_id] = seq;
    const missed = paths.filter((path) => !events.some(changeRule(new Set(path)))).map((path) => path.join(" "));
    expect({ step, notWoken: [...new Set(missed)] }).toEqual({ step, notWoken: [] });
    return [...new Set(paths.map((path) => path.at(-1)!))];
  }

  close(): Promise<void> {
    return this.client.close();
  }

  private async compare(followed: Followed, step: string): Promise<string[][]> {
    const { data, errors } = await this.client.send(`{ roundTable(id: "${this.id}") { ${followed.fields} } }`);
    expect(errors).toBeUndefined();
    const fresh = JSON.stringify(data);
    const isEqual = () => {
      for (const message of followed.watch.messages.splice(0))
        followed.data = message.errors ?? message.data ?? applyPatch(followed.data, message.extensions.live.patch);
      return JSON.stringify(followed.data) === fresh;
    };
    await eventually(isEqual, 20_000).catch(async () => {
      const end = await Promise.race([followed.watch.ended, Promise.resolve("running")]);
      expect({ step, end, data: followed.data }).toEqual({ step, end: "running", data });
    });
    const before = followed.compared ?? data;
    followed.compared = data;
    return changedPaths(ROUND_TABLE, before.roundTable, data.roundTable, []);
  }
}

/** Waits for the events that follow a mutation with a delay. */
export function countsArePublished(server: Pick<TestServer, "sql">): Promise<void> {
  return eventually(async () => (await server.sql("SELECT FROM changed_count")).length === 0);
}

/** Returns the fields on the way to each difference. */
function changedPaths(type: GraphQLObjectType, before: any, after: any, path: string[]): string[][] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (isLeafType(type) || !before || !after || before.length !== after.length) return [path];
  if (Array.isArray(after)) return after.flatMap((item, index) => changedPaths(type, before[index], item, path));
  return Object.keys(after).flatMap((name) =>
    changedPaths(typeOf(type.getFields()[name]!), before[name], after[name], [...path, `${type.name}.${name}`]),
  );
}
