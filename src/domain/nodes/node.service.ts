import type { Reader } from "../../platform/database/database.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, orderByKey } from "../../platform/graphql/context.js";
import type { Find } from "../../platform/graphql/node.js";
import { isUuid } from "../../platform/kernel/ids.js";
import type { ModuleDeclarations } from "../domain-module.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";

/** Returns an object of any type; null if there is none that the viewer may read. */
export function findNode(context: Context, id: string): Promise<object | null> {
  return context.services.get(NodeService).find(context, id);
}

/** Finds objects with the `nodes` of all modules. */
export class NodeService {
  private readonly finders: readonly Find[];
  /** Returns each id with the index of its finder. */
  private readonly sql: string;

  constructor(modules: readonly ModuleDeclarations[]) {
    const entries = modules.flatMap(({ nodes = {} }) => Object.entries(nodes));
    this.finders = entries.map(([, find]) => find);
    this.sql = entries
      .map(([place], index) => {
        const [table, column = "id"] = place.split(".");
        return `SELECT ${column} AS id, ${index} AS finder FROM ${table} WHERE ${column} = ANY($1)`;
      })
      .join(" UNION ALL ");
  }

  async find(context: Context, id: string): Promise<object | null> {
    if (!isUuid(id)) return null;
    const key = id.toLowerCase();
    const viewer = viewerOf(context);
    if (key === viewer.accountId) return new ViewerObject(viewer);
    const find = await context.load(this.finderOf, key);
    return find && find(context, key);
  }

  private readonly finderOf = async (reader: Reader, ids: readonly string[]): Promise<(Find | null)[]> => {
    const rows = await reader.read((tx) =>
      queryPrepared<{ id: string; finder: number }>(tx, "tables of nodes", this.sql, [ids]),
    );
    return orderByKey(ids, rows, (row) => row.id).map((row) => row && this.finders[row.finder]!);
  };
}
