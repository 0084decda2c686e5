import type { EntityManager } from "typeorm";
import { languageTag, Locale } from "../../platform/graphql/locale.js";
import { shownTextOf, TAKES_LATE_WORDS } from "../corrigenda/shown-text.loaders.js";
import { passagesWhere, STORED_WORDS } from "../translation/passages.js";
import type { DeskPassage } from "./tasks.rules.js";

/** Returns what can be translated at a round table, or of some objects there. Paragraphs that need no work may be missing. */
export async function readPassages(
  tx: EntityManager,
  roundTableId: string,
  subjectIds: readonly string[] | null = null,
): Promise<DeskPassage[]> {
  const values = subjectIds ? [roundTableId, subjectIds] : [roundTableId];
  const selects = (column: string): string => (subjectIds ? `AND ${column} = ANY($2)` : "");
  const ofDiscussion: DeskPassage[] = await tx.query(
    passagesWhere(`p.round_table_id = $1 AND p.is_wanted ${selects("p.subject_id")}`),
    values,
  );
  // An event of an amendment names its text too, so the text stands for its amendments.
  const ofTexts: TextPassage[] = await tx.query(
    textPassages(`r.round_table_id = $1 ${selects("r.id")}`, NEEDS_WORK),
    values,
  );
  const proposals: DeskPassage[] = await tx.query(proposalsWhere(`o.round_table_id = $1 ${selects("r.id")}`), values);
  return [...ofDiscussion, ...(await asShown(tx, ofTexts)), ...proposals];
}

/** Returns null if there is no such passage, or if it can no longer be translated. */
export async function findPassage(tx: EntityManager, subjectId: string, part: string): Promise<DeskPassage | null> {
  if (!/^[\da-f-]{0,36}$/.test(part)) return null;
  const isIt = "p.subject_id = $1 AND p.part = $2";
  const [ofDiscussion]: DeskPassage[] = await tx.query(passagesWhere(`${isIt} AND p.is_wanted`), [subjectId, part]);
  if (ofDiscussion) return ofDiscussion;
  const text = "r.id = coalesce((SELECT recommendation_id FROM amendment WHERE id = $1), $1)";
  const [ofText] = await asShown(tx, await tx.query(textPassages(text, isIt), [subjectId, part]));
  if (ofText || part !== "") return ofText ?? null;
  const [proposal]: DeskPassage[] = await tx.query(proposalsWhere("o.id = $1"), [subjectId]);
  return proposal ?? null;
}

interface TextPassage extends DeskPassage {
  /** Whether an editorial correction, a corrigendum or a translation after the adoption concerns its text. */
  readonly isChanged: boolean;
}

/** Gives titles and paragraphs the words that people read. An outdated translation becomes the one to start from. */
async function asShown(tx: EntityManager, passages: readonly TextPassage[]): Promise<DeskPassage[]> {
  const ids = [...new Set(passages.flatMap(({ isChanged, recommendationId }) => (isChanged ? recommendationId! : [])))];
  const texts = ids.length > 0 ? await shownTextOf({ read: (work) => work(tx) }, ids) : [];
  const byId = new Map(ids.map((id, index) => [id, texts[index]!]));
  return passages.map((passage) => {
    const shown = byId.get(passage.subjectId);
    const place = passage.part || null;
    // A newer version can have lost the paragraph, unless the caller has locked the text.
    if (!shown || shown.version.id !== passage.inText!.versionId) return passage;
    const locales = Object.values(Locale).filter((locale) => locale !== passage.originalLocale);
    const current = locales.map((locale) => [languageTag(locale), shown.currentWordsAt(place, locale)] as const);
    const outdated = locales.filter((locale) => shown.isOutdated(place, locale));
    // Only the secretariat checks again what was voted on, and only a corrigendum changes it.
    const conformed = locales.filter((locale) => {
      const { isVoted, isPrinted } = shown.language(locale);
      return isVoted || (isPrinted && !outdated.includes(locale));
    });
    const earlier = Object.fromEntries(outdated.map((locale) => [locale, shown.wordingAt(place, locale)!]));
    const typed = Object.fromEntries(current.filter(([, words]) => words !== undefined));
    return { ...passage, original: shown.originalAt(place), typed, inText: { ...passage.inText!, conformed, earlier } };
  });
}

/** A language is missing, or a person has translated the passage at the desk and may want to correct it. */
const NEEDS_WORK = `
  p.kind <> 'PARAGRAPH' OR NOT p.is_complete OR p.is_changed
  OR EXISTS (SELECT FROM translation WHERE subject_id = p.subject_id AND part = p.part AND NOT is_by_machine)`;

/** The amendment `a` changes the paragraph on the screens, or adds one after it. */
const touchesFocus = (a: string): string => `(
  r.focus_id IN (${a}.paragraph_id, ${a}.after_paragraph_id)
  OR ${a}.changes @> jsonb_build_array(jsonb_build_object('paragraphId', r.focus_id::text)) AND r.focus_id IS NOT NULL)`;

/** What the amendment `a` to the text `r` changes, as `inText.bases`. */
const BASES = `(
  SELECT json_object_agg(locale, digest) FROM (
    SELECT locale, md5(string_agg(text, ' ' ORDER BY text)) AS digest FROM (
      SELECT locale, text FROM paragraph_text WHERE version_id = r.version_id AND paragraph_id = ANY(
        ARRAY(SELECT (c ->> 'paragraphId')::uuid FROM jsonb_array_elements(a.changes) c) || a.paragraph_id)
      UNION ALL SELECT locale, text FROM amendment_text WHERE amendment_id = a.parent_id
    ) t GROUP BY locale) d)`;

/** The titles, paragraphs and open amendments of texts that await a decision or take late translations. `typed` has their current translations. */
const textPassages = (ofText: string, ofPassage: string): string => `
  WITH r AS (
    SELECT r.id, r.round_table_id, r.agenda_item_id, r.symbol, r.title, r.title_translations, v.id AS version_id, v.original_locale,
      r.state IN ('ADOPTED', 'FORWARDED') AS is_adopted, v.created_at, f.round_table_id IS NOT NULL AS is_shown, f.paragraph_id AS focus_id,
      EXISTS (SELECT FROM ballot WHERE round_table_id = r.round_table_id AND recommendation_id = r.id AND closed_at IS NULL) AS is_voted_on,
      c.working_languages <@ ARRAY(SELECT locale FROM recommendation_text WHERE version_id = v.id) AS is_complete,
      ARRAY(SELECT locale FROM recommendation_text WHERE version_id = v.id AND conformity = 'CONFORMED') AS conformed,
      EXISTS (SELECT FROM editorial_correction WHERE recommendation_id = r.id) OR EXISTS (SELECT FROM corrigendum WHERE version_id = v.id)
        OR EXISTS (SELECT FROM late_translation WHERE version_id = v.id) AS is_changed
    FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
    JOIN round_table t ON t.id = r.round_table_id JOIN conference c ON c.id = t.conference_id
    LEFT JOIN paragraph_focus f ON f.round_table_id = r.round_table_id AND f.recommendation_id = r.id
      AND EXISTS (SELECT FROM agenda_item WHERE id = r.agenda_item_id AND state = 'UNDER_DISCUSSION')
    WHERE ${ofText} AND (r.state IN ('PROPOSED', 'UNDER_CONSIDERATION') OR ${TAKES_LATE_WORDS})
  )
  SELECT p.kind, p.subject_id AS "subjectId", p.part, p.round_table_id AS "roundTableId", p.agenda_item_id AS "agendaItemId",
    p.id AS "recommendationId", p.words AS original, p.original_locale AS "originalLocale", coalesce(p.typed, '{}') AS typed,
    'PUBLIC' AS audience, true AS "isWanted", coalesce(p.is_on_screen, false) AS "isOnScreen", p.delegation_id AS "delegationId",
    p.written_at AS "writtenAt", ${STORED_WORDS} AS stored, p.is_changed AS "isChanged",
    json_build_object('symbol', p.symbol, 'versionId', p.version_id, 'position', p.position, 'conformed', p.conformed, 'bases', p.bases,
      'isAdopted', p.is_adopted) AS "inText"
  FROM (
    SELECT r.*, 'TITLE' AS kind, r.id AS subject_id, '' AS part, r.title AS words, r.title_translations AS typed,
      r.is_shown OR r.is_voted_on AS is_on_screen, NULL::uuid AS delegation_id, r.created_at AS written_at, 0 AS position, NULL::json AS bases
    FROM r
    UNION ALL
    SELECT r.*, 'PARAGRAPH', r.id, g.paragraph_id::text, o.text,
      (SELECT jsonb_object_agg(lower(locale), text) FROM paragraph_text
       WHERE version_id = r.version_id AND paragraph_id = g.paragraph_id AND locale <> r.original_locale),
      r.focus_id = g.paragraph_id OR r.is_voted_on, NULL, r.created_at, g.position, NULL
    FROM r JOIN recommendation_paragraph g ON g.version_id = r.version_id
    JOIN paragraph_text o ON o.version_id = r.version_id AND o.paragraph_id = g.paragraph_id AND o.locale = r.original_locale
    UNION ALL
    SELECT r.*, 'AMENDMENT', a.id, '', coalesce(a.amended_text, a.text),
      (SELECT jsonb_object_agg(lower(locale), text) FROM amendment_text WHERE amendment_id = a.id),
      ${touchesFocus("a")} OR ${touchesFocus("b")} OR a.state = 'PUT_TO_VOTE', a.proposed_by_id, a.proposed_at, a.number,
      ${BASES}
    FROM r JOIN amendment a ON a.recommendation_id = r.id LEFT JOIN amendment b ON b.id = a.parent_id
    WHERE a.settled_at IS NULL AND a.text IS NOT NULL AND (a.changes IS NULL OR EXISTS (
      SELECT FROM jsonb_array_elements(a.changes) c WHERE c ->> 'text' IS NOT NULL AND NOT c ? 'lost'))
  ) p WHERE ${ofPassage}`;

/** The waiting proposals `o` to the texts `r`. */
const proposalsWhere = (condition: string): string => `
  SELECT 'PROPOSAL' AS kind, o.id AS "subjectId", p.part, o.round_table_id AS "roundTableId", r.agenda_item_id AS "agendaItemId",
    r.id AS "recommendationId", o.text AS original, o.locale AS "originalLocale", '{}'::jsonb AS typed, 'PUBLIC' AS audience,
    true AS "isWanted", true AS "isOnScreen", o.proposed_by_id AS "delegationId", o.proposed_at AS "writtenAt", ${STORED_WORDS} AS stored,
    json_build_object('symbol', r.symbol, 'versionId', v.id, 'position', 0, 'conformed', '[]'::json) AS "inText",
    json_build_object('paragraphId', o.paragraph_id, 'startText', o.start_text, 'startOriginal', o.start_original,
      'textLocale', v.original_locale, 'currentOriginal', CASE WHEN o.paragraph_id = r.id THEN r.title ELSE (
        SELECT text FROM paragraph_text WHERE (version_id, paragraph_id, locale) = (v.id, o.paragraph_id, v.original_locale)) END) AS proposal
  FROM proposal o CROSS JOIN LATERAL (SELECT o.id AS subject_id, '' AS part) p JOIN recommendation r ON r.id = o.recommendation_id
  JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
  WHERE o.state = 'WAITING' AND ${condition}`;
