import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, groupByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { Announcement } from "./announcement.entity.js";
import { Notice } from "./notice.entity.js";
import { VISIBLE_NOTICES } from "./notice.policy.js";

/** Finds the notices of all people. Clients get only those of `noticesOfViewer`. */
export const noticeById = rowBy(Notice, "id");

export const announcementById = rowBy(Announcement, "id");

export const announcementsOf = rowsBy(Announcement, "conferenceId", { orderBy: "made_at DESC, id DESC" });

interface Author {
  readonly id: string;
  readonly name: string;
}

export interface ListedNotice {
  readonly accountId: string;
  readonly id: string;
  readonly isRead: boolean;
  readonly announcementId: string | null;
  /** Sorts as text in the order of creation. */
  readonly key: string;
  /** How many of its sittings belong to round tables that admit the person. */
  readonly sittings: number;
  /** The participation that wrote its comment. The name can be corrected or erased. */
  readonly author: Author | null;
  /** The comment or idea whose words it shows. These can be withdrawn or erased. */
  readonly quotedId: string | null;
}

const LISTED = forEachKey(
  ["account_id"],
  `SELECT me.account_id AS "accountId", item.id, item.is_read AS "isRead", item.announcement_id AS "announcementId",
          (extract(epoch FROM item.created_at) * 1000000)::bigint || ' ' || item.id AS key,
          CASE WHEN item.sitting_ids IS NULL THEN 0 ELSE (
            SELECT count(*)::int FROM sitting WHERE id = ANY(item.sitting_ids) AND round_table_id = ANY(rights.admitted)) END AS sittings,
          (SELECT json_build_object('id', id, 'name', display_name) FROM participation
           WHERE id = (SELECT author_id FROM comment WHERE id = item.comment_id)) AS author,
          coalesce(item.comment_id, item.idea_id) AS "quotedId"
   FROM ${VISIBLE_NOTICES} AND me.account_id = k.account_id ORDER BY item.created_at DESC, item.id DESC`,
);

/** All notices that each account may see now, newest first. */
export async function noticesOf(reader: Reader, accountIds: readonly string[]): Promise<ListedNotice[][]> {
  const rows = await reader.read((tx) => queryPrepared<ListedNotice>(tx, "notices", LISTED, [accountIds]));
  return groupByKey(accountIds, rows, (row) => row.accountId);
}

export function noticesOfViewer(context: Context): Promise<ListedNotice[]> {
  return context.load(noticesOf, viewerOf(context).accountId);
}

/** Loads the rows of listed notices, without those that were deleted meanwhile. */
export async function loadNotices(context: Context, listed: readonly ListedNotice[]): Promise<Notice[]> {
  const rows = await Promise.all(listed.map(({ id }) => context.load(noticeById, id)));
  return rows.filter((row) => row !== null);
}

const UNREAD_HASHES = forEachKey(
  ["account_id"],
  `SELECT k.account_id AS "accountId", sum(uuid_hash_extended(id, 0))::text AS hash FROM notice
   WHERE participation_id = (SELECT id FROM participation WHERE account_id = k.account_id) AND NOT is_read HAVING count(*) > 0`,
);

/** A hash of the unread notices of each account that has some, whether visible or not. It is much cheaper than `noticesOf`. */
export async function unreadHashesOf(reader: Reader, accountIds: readonly string[]): Promise<Map<string, string>> {
  const rows = await reader.read((tx) =>
    queryPrepared<{ accountId: string; hash: string }>(tx, "unread notices", UNREAD_HASHES, [accountIds]),
  );
  return new Map(rows.map(({ accountId, hash }) => [accountId, hash]));
}

const NAMES = forEachKey(["id"], "SELECT id, display_name AS name FROM participation WHERE id = k.id");

/** The current names of the authors in notices, by their ids. */
export async function authorNamesOf(reader: Reader, notices: readonly ListedNotice[]): Promise<Map<string, string>> {
  const ids = new Set<string>();
  for (const { author } of notices) if (author) ids.add(author.id);
  if (ids.size === 0) return new Map();
  const rows = await reader.read((tx) => queryPrepared<Author>(tx, "authors of notices", NAMES, [[...ids]]));
  return new Map(rows.map(({ id, name }) => [id, name]));
}

const WITHDRAWN = forEachKey(
  ["id"],
  `SELECT id FROM comment c WHERE id = k.id
     AND (withdrawn_at IS NOT NULL OR (SELECT removed_at FROM recommendation WHERE id = c.recommendation_id) IS NOT NULL)
   UNION ALL SELECT id FROM idea WHERE id = k.id AND withdrawn_at IS NOT NULL`,
);

/** The ids of the comments and ideas in notices that are gone. An erasure withdraws them, or removes the text of a comment. */
export async function withdrawnIn(reader: Reader, notices: readonly ListedNotice[]): Promise<Set<string>> {
  const ids = new Set(notices.flatMap(({ quotedId }) => quotedId ?? []));
  if (ids.size === 0) return ids;
  const rows = await reader.read((tx) =>
    queryPrepared<{ id: string }>(tx, "withdrawn in notices", WITHDRAWN, [[...ids]]),
  );
  return new Set(rows.map(({ id }) => id));
}

export async function mayReadNotice(context: Context, notice: Notice): Promise<boolean> {
  return (await noticesOfViewer(context)).some(({ id }) => id === notice.id);
}

/** The secretariat reads all announcements, and other people those among their notices. */
export async function mayReadAnnouncement(context: Context, { id, conferenceId }: Announcement): Promise<boolean> {
  if (mayManage(await participationIn(context, conferenceId))) return true;
  return (await noticesOfViewer(context)).some(({ announcementId }) => announcementId === id);
}
