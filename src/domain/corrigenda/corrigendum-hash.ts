/** SQL: the hash of the corrigendum `c`. It is stored, so the formula must never change. */
export const CORRIGENDUM_HASH = `encode(sha256(convert_to(
  jsonb_build_array(c.id, c.recommendation_id, c.version_id, c.locale, c.reason, c.changes)::text, 'UTF8')), 'hex')`;
