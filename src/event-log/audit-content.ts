import type { EntityManager } from "typeorm";
import { anyOf, queryPrepared } from "../platform/database/prepared-statements.js";
import type { AuditRow } from "./audit-rows.js";

/**
 * Something that people read, such as the paragraphs of a version. It can span many rows, and the audit trail keeps one
 * hash of it. Stored hashes depend on `values`, so never change them after a release: add another kind.
 * src/verification/trail/content-kinds.ts has the same lists.
 */
export interface AuditedContent {
  readonly kind: string;
  readonly table: string;
  /** The column with the id, unless it is `id`. */
  readonly key?: string;
  /** SQL for a list of values, in which `x` is the row of the table. They must not depend on settings of the session. */
  readonly values: string;
  /** How many one statement hashes. The default suits long texts. */
  readonly batchSize?: number;
}

/** SQL for a time among `values`. As a text, it would depend on the time zone of the session. */
export const microseconds = (column: string): string => `(extract(epoch FROM ${column}) * 1000000)::bigint`;

/** Stands for the hash after a removal. It differs from null, so that the content cannot come back unnoticed. */
const REMOVED = "removed";

/** The content that one transaction creates or changes. */
export class ContentChanges {
  /** The hashes at the start of the transaction, by id; null for new content. */
  private readonly before = new Map<AuditedContent, Map<string, string | null>>();

  addNew(content: AuditedContent, id: string): void {
    this.hashesOf(content).set(id, null);
  }

  async addExisting(tx: EntityManager, content: AuditedContent, ids: readonly string[]): Promise<void> {
    const known = this.hashesOf(content);
    const others = ids.filter((id) => !known.has(id));
    for (const { id, hash } of await readHashes(tx, content, others)) known.set(id, hash);
  }

  /** Returns the changes. Each has the hash before it, so that it cannot hide an unrecorded change of the same content. */
  async read(tx: EntityManager): Promise<AuditRow[]> {
    const changes: AuditRow[] = [];
    for (const [content, known] of this.before) {
      const hashes = new Map((await readHashes(tx, content, [...known.keys()])).map(({ id, hash }) => [id, hash]));
      for (const [id, before] of known) {
        const after = hashes.get(id) ?? (before && REMOVED);
        if (before !== after) changes.push({ kind: content.kind, id, before, after });
      }
    }
    return changes;
  }

  private hashesOf(content: AuditedContent): Map<string, string | null> {
    if (!this.before.has(content)) this.before.set(content, new Map());
    return this.before.get(content)!;
  }
}

interface ContentHash {
  readonly id: string;
  readonly hash: string;
}

/** An import can have more texts than one statement may hash within its time limit. */
const BATCH = 50;

async function readHashes(
  tx: EntityManager,
  { kind, table, key = "id", values, batchSize = BATCH }: AuditedContent,
  ids: readonly string[],
): Promise<ContentHash[]> {
  const sql = `SELECT x.${key} AS id, encode(sha256(convert_to(jsonb_build_array(x.${key}, ${values})::text, 'UTF8')), 'hex') AS hash
    FROM ${table} x WHERE x.${key} = ${anyOf("$1")}`;
  const hashes: ContentHash[] = [];
  for (let from = 0; from < ids.length; from += batchSize)
    hashes.push(...(await queryPrepared<ContentHash>(tx, `content ${kind}`, sql, [ids.slice(from, from + batchSize)])));
  return hashes;
}
