import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Page, type PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { isUuid } from "../../platform/kernel/ids.js";
import type { ViewerRole } from "../round-table/admission.policy.js";
import { passagesWhere } from "./passages.js";
import { mayReadPassage, type Passage } from "./translation.rules.js";
import { type Translation, translationsOf } from "./translation.types.js";

const OF_SUBJECTS = `${passagesWhere(`p.subject_id = ${anyOf("$1")}`)} ORDER BY length(p.part), p.part`;

/** Returns the passages of each object. They are not filtered by who may read them. */
export async function passagesOf(reader: Reader, subjectIds: readonly string[]): Promise<Passage[][]> {
  const rows = await reader.read((tx) => queryPrepared<Passage>(tx, "passages", OF_SUBJECTS, [subjectIds]));
  return groupByKey(subjectIds, rows, (row) => row.subjectId);
}

interface Selection {
  readonly roundTableId: string;
  readonly parentId: string;
  readonly locale: Locale | null;
  readonly role: ViewerRole | null;
}

const AUDIENCES = ["PUBLIC", "BODY", "STAFF"] as const;
const KEY = `(x."subjectId" || ' ' || x.part || ' ' || l) COLLATE "C"`;

// $5 and $6 are the ids in the cursors, with which PostgreSQL can skip the other ideas and comments. The rest follows `bestTranslation`.
const TRANSLATED = `
  FROM (${passagesWhere(`p.round_table_id = $1 AND p.parent_id = $2 AND p.audience = ${anyOf("$3", "text")}
    AND p.subject_id BETWEEN coalesce($5::uuid, '00000000-0000-0000-0000-000000000000') AND coalesce($6::uuid, 'ffffffff-ffff-ffff-ffff-ffffffffffff')`)}) x,
    unnest((SELECT $4::text[])) l
  WHERE l <> x."originalLocale"
    AND (x.typed ? lower(l) OR EXISTS (
      SELECT FROM translation t WHERE (t.subject_id, t.part, t.locale) = (x."subjectId", x.part, l) AND strpos(x.original, t.original) > 0))`;

/** Returns a page of the translations under an agenda item or a text that a role may read. */
export async function loadTranslations(
  reader: Reader,
  selection: Selection,
  args: PageArgs,
): Promise<Page<Translation>> {
  const { roundTableId, parentId, locale, role } = selection;
  const request = pageRequest(args, "RoundTable.translations", isKey);
  const { after, before, limit, fromEnd } = request;
  const audiences = AUDIENCES.filter((audience) => mayReadPassage(role, { audience }));
  const values = [
    roundTableId,
    isUuid(parentId) ? parentId : null,
    audiences,
    locale ? [locale] : Object.values(Locale),
  ];
  const rows: (Passage & { readonly locale: Locale })[] = await reader.read((tx) =>
    queryPrepared(
      tx,
      fromEnd ? "last_translations" : "first_translations",
      `SELECT x.*, l AS locale ${TRANSLATED} AND ($7::text IS NULL OR ${KEY} > $7) AND ($8::text IS NULL OR ${KEY} < $8)
       ORDER BY ${KEY} ${fromEnd ? "DESC" : "ASC"} LIMIT $9`,
      [...values, after?.split(" ")[0], before?.split(" ")[0], after, before, limit],
    ),
  );
  return pageOf(
    rows.flatMap((row) => translationsOf([row], row.locale)),
    request,
    (one) => `${one.subjectId} ${one.part} ${one.locale}`,
    async () => {
      const [{ count }]: [{ count: number }] = await reader.read((tx) =>
        tx.query(`SELECT count(*)::int AS count ${TRANSLATED}`, [...values, null, null]),
      );
      return count;
    },
  );
}

function isKey(key: string): boolean {
  return isUuid(key.slice(0, 36)) && /^ \d{0,2} [A-Z]{2}$/.test(key.slice(36));
}
