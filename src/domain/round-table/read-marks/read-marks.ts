/** How many ids of unread things a list gives. */
export const MAX_UNREAD_IDS = 100;

/** What a person has not read of one list. */
export interface Unread {
  readonly count: number;
  /** The newest `MAX_UNREAD_IDS`, newest first. */
  readonly ids: readonly string[];
}

export const NOTHING_UNREAD: Unread = { count: 0, ids: [] };

/** SQL for the columns of `Unread`, as aggregates of the column `id`. */
export const UNREAD_COLUMNS = `count(*)::int AS count,
  coalesce((array_agg(id ORDER BY id DESC))[1:${MAX_UNREAD_IDS}], '{}') AS ids`;

/** Returns SQL for the id after which a person has not read a list. Both arguments are SQL. */
export function lastReadId(participationId: string, subjectId: string): string {
  return `coalesce(
    (SELECT m.last_read_id FROM read_mark m WHERE m.participation_id = ${participationId} AND m.subject_id = ${subjectId}),
    '00000000-0000-0000-0000-000000000000')`;
}
