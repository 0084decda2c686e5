/** A paragraph of a version, in the original language. */
export interface ParagraphRow {
  readonly id: string;
  readonly kind: string;
  readonly level: string;
  readonly text: string;
}

export interface MotionRow {
  readonly kind: string;
  readonly paragraphIds: readonly string[] | null;
  /** Whether the result was applied to the text: it was declared, or the tally was live. */
  readonly isApplied: boolean;
  readonly textState: string;
  /** The version that was voted on, and the one after it; null if there is none. */
  readonly before: readonly ParagraphRow[] | null;
  readonly after: readonly ParagraphRow[] | null;
}

const paragraphsOf = (number: string): string => `(
  SELECT json_agg(json_build_object('id', p.paragraph_id, 'kind', p.kind, 'level', p.level, 'text', x.text) ORDER BY p.position)
  FROM recommendation_version w JOIN recommendation_paragraph p ON p.version_id = w.id
  JOIN paragraph_text x ON x.version_id = w.id AND x.paragraph_id = p.paragraph_id AND x.locale = w.original_locale
  WHERE w.recommendation_id = b.recommendation_id AND w.number = ${number})`;

/** SQL for the `MotionRow` of the ballot `b` on the recommendation `r`. */
export const MOTION = `CASE WHEN b.motion_kind IS NOT NULL THEN json_build_object(
  'kind', b.motion_kind, 'paragraphIds', b.motion_paragraph_ids, 'textState', r.state,
  'isApplied', b.declared_at IS NOT NULL OR b.tally_visibility = 'LIVE' AND b.mode <> 'SECRET',
  'before', ${paragraphsOf("b.version_number")}, 'after', ${paragraphsOf("b.version_number + 1")}) END`;
