/** SQL for the passages of a discussion: all that the room reads, except texts and their amendments. */

/** The stored translations of the passage `p`, as `Passage.stored`. */
export const STORED_WORDS = `
  (SELECT coalesce(json_agg(json_build_object('locale', t.locale, 'isByMachine', t.is_by_machine, 'text', t.text,
     'original', t.original, 'originalLocale', t.original_locale, 'savedAt', t.saved_at)), '[]')
   FROM translation t WHERE t.subject_id = p.subject_id AND t.part = p.part)`;

/**
 * Earlier clients and conference files name no language. The words are then taken for Arabic by their script, or else for the main
 * other language in which no other title was typed.
 */
const ASSUMED_LOCALE = `
  CASE WHEN p.original ~ '[\\u0621-\\u064A]{2}' THEN 'AR' ELSE coalesce((
    SELECT l FROM round_table t JOIN conference c ON c.id = t.conference_id, unnest(c.working_languages) l
    WHERE t.id = p.round_table_id AND l <> 'AR' AND coalesce(p.typed ->> lower(l), p.original) = p.original
    ORDER BY l <> 'EN', l LIMIT 1), 'EN') END`;

/** The question of a poll is the part '', and its options are '1', '2' and so on. */
const partsOf = (question: string, options: string): string => `
  CROSS JOIN LATERAL (
    SELECT CASE WHEN n = 1 THEN '' ELSE (n - 1)::text END AS part, words
    FROM unnest(ARRAY[${question}] || ${options}) WITH ORDINALITY AS w(words, n) WHERE words IS NOT NULL
  ) w`;

const IS_DISCUSSED = "a.state = 'UNDER_DISCUSSION'";

/** What is withdrawn, removed or discarded is no passage, and neither is a poll that has not been opened. */
const PASSAGES = `
  SELECT 'IDEA' AS kind, i.id AS subject_id, '' AS part, a.round_table_id, a.id AS parent_id, a.id AS agenda_item_id,
    NULL::uuid AS recommendation_id, w.body AS original, coalesce(i.corrected_locale, w.locale) AS locale,
    '{}'::jsonb AS typed, 'PUBLIC' AS audience, true AS is_wanted,
    b.shown_idea_id = i.id OR b.shown_topic_id = i.topic_id AS is_on_screen,
    CASE WHEN NOT b.hides_names THEN i.delegation_id END AS delegation_id, w.written_at
  FROM agenda_item a JOIN breakout b ON b.agenda_item_id = a.id JOIN idea i ON i.breakout_id = b.id
  CROSS JOIN LATERAL (SELECT body, locale, written_at FROM idea_wording WHERE idea_id = i.id ORDER BY number DESC LIMIT 1) w
  WHERE i.withdrawn_at IS NULL
  UNION ALL
  SELECT 'TOPIC', t.id, '', a.round_table_id, a.id, a.id, NULL, t.title, t.locale, t.title_translations, 'PUBLIC', true,
    b.shown_topic_id = t.id OR b.is_open AND EXISTS (SELECT FROM ranking WHERE breakout_id = b.id), NULL, NULL
  FROM agenda_item a JOIN breakout b ON b.agenda_item_id = a.id JOIN idea_topic t ON t.breakout_id = b.id WHERE NOT t.is_removed
  UNION ALL
  SELECT 'AGENDA_ITEM', a.id, '', a.round_table_id, a.id, a.id, NULL, a.title, a.title_locale, a.title_translations, 'PUBLIC', true,
    ${IS_DISCUSSED} AND EXISTS (SELECT FROM breakout WHERE agenda_item_id = a.id AND is_open AND title IS NULL), NULL, NULL
  FROM agenda_item a
  UNION ALL
  SELECT 'BREAKOUT_QUESTION', b.id, '', a.round_table_id, a.id, a.id, NULL, b.title, b.locale, b.title_translations, 'PUBLIC', true,
    b.is_open AND ${IS_DISCUSSED}, NULL, NULL
  FROM agenda_item a JOIN breakout b ON b.agenda_item_id = a.id WHERE b.title IS NOT NULL
  UNION ALL
  SELECT 'COMMENT', c.id, '', r.round_table_id, r.id, r.agenda_item_id, r.id,
    CASE WHEN c.edited_at IS NULL THEN c.body
      ELSE (SELECT body FROM comment_edit WHERE comment_id = c.id ORDER BY number DESC LIMIT 1) END,
    c.locale, '{}', CASE WHEN r.removed_at IS NULL THEN c.audience END, r.removed_at IS NULL, false,
    (SELECT delegation_id FROM delegate WHERE participation_id = c.author_id AND withdrawn_at IS NULL),
    coalesce(c.edited_at, c.posted_at)
  FROM recommendation r JOIN comment c ON c.recommendation_id = r.id WHERE c.withdrawn_at IS NULL
  UNION ALL
  SELECT 'AUDIENCE_QUESTION', q.id, '', a.round_table_id, a.id, a.id, NULL, q.text, q.locale, '{}',
    CASE WHEN q.state = 'SET_ASIDE' THEN 'STAFF' ELSE 'PUBLIC' END, q.state <> 'SET_ASIDE', q.is_shown, NULL, q.asked_at
  FROM agenda_item a JOIN presentation s ON s.agenda_item_id = a.id JOIN audience_question q ON q.presentation_id = s.id
  WHERE q.state <> 'WITHDRAWN'
  UNION ALL
  SELECT 'POLL', o.id, w.part, a.round_table_id, a.id, a.id, NULL, w.words, o.locale, '{}', 'PUBLIC', true,
    o.state = 'OPEN' OR o.state = 'SHOWN' AND ${IS_DISCUSSED}, NULL, NULL
  FROM agenda_item a JOIN presentation s ON s.agenda_item_id = a.id JOIN poll o ON o.presentation_id = s.id
  ${partsOf("o.question", "o.options")} WHERE o.state <> 'PREPARED'
  UNION ALL
  SELECT 'STRAW_POLL', o.id, w.part, o.round_table_id, o.agenda_item_id, o.agenda_item_id, NULL, w.words, o.locale, '{}', 'PUBLIC',
    true, o.closed_at IS NULL, NULL, o.opened_at
  FROM straw_poll o ${partsOf(
    "coalesce(o.corrected_question, o.own_question)",
    "CASE WHEN o.corrected_question IS NULL THEN o.own_options ELSE o.corrected_options END",
  )} WHERE NOT o.is_discarded`;

/**
 * Returns SQL for rows of the type `Passage`. `condition` selects them by `p.subject_id`, by `p.round_table_id`, or by
 * `p.parent_id`, which is the text of a comment and otherwise the agenda item.
 */
export function passagesWhere(condition: string): string {
  return `
    SELECT p.kind, p.subject_id AS "subjectId", p.part, p.round_table_id AS "roundTableId", p.agenda_item_id AS "agendaItemId",
      p.recommendation_id AS "recommendationId", p.original, coalesce(p.locale, ${ASSUMED_LOCALE}) AS "originalLocale", p.typed,
      p.audience, p.is_wanted AS "isWanted", coalesce(p.is_on_screen, false) AS "isOnScreen", p.delegation_id AS "delegationId",
      p.written_at AS "writtenAt", ${STORED_WORDS} AS stored
    FROM (${PASSAGES}) p WHERE ${condition}`;
}
