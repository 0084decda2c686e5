import type { Findings } from "./findings.js";
import { stream } from "./rows.js";
import { ERASED, ERASED_AMENDMENTS, ERASED_DRAFTS, type Query, ROUND_TABLES } from "./tables.js";

/**
 * Checks the rows from which texts are shown against those that the entries of every release have recorded: the whole
 * text in each language, the versions and the decisions.
 */
export async function checkTexts(query: Query, scope: string, findings: Findings): Promise<void> {
  const sql = `WITH r AS (SELECT *, id IN ${ERASED_DRAFTS} AS is_erased FROM recommendation WHERE round_table_id IN ${ROUND_TABLES})
    ${FAULTS.join(" UNION ALL ")}`;
  for await (const { symbol, fault } of stream<{ symbol: string; fault: string }>(query, "audit_texts", sql, [scope]))
    findings.add(`${symbol}: ${fault}.`);
}

/** The ballots that have adopted the whole text `r`, and were not annulled. */
const ADOPTIONS = `SELECT b.state, b.version_number FROM ballot b JOIN decision d ON d.ballot_id = b.id
  WHERE b.recommendation_id = r.id AND b.amendment_id IS NULL AND b.motion_id IS NULL AND d.outcome = 'ADOPTED' AND b.state <> 'ANNULLED'`;
const IS_ADOPTED = "r.state IN ('ADOPTED', 'FORWARDED', 'MERGED')";

const FAULTS = [
  `SELECT r.symbol, format('the paragraphs of version %s in %s differ from the recorded text', v.number, x.locale) AS fault
   FROM r JOIN recommendation_version v ON v.recommendation_id = r.id JOIN recommendation_text x ON x.version_id = v.id
   WHERE NOT r.is_erased AND x.text <> array_to_string(ARRAY(
     SELECT (SELECT t.text FROM paragraph_text t WHERE (t.version_id, t.paragraph_id, t.locale) = (v.id, p.paragraph_id, x.locale))
     FROM recommendation_paragraph p WHERE p.version_id = v.id ORDER BY p.position), E'\\n\\n', '')`,

  `SELECT r.symbol, format('it shows version %s, but the newest is %s', r.current_version, coalesce(v.newest::text, 'missing'))
   FROM r, LATERAL (SELECT max(number) AS newest FROM recommendation_version WHERE recommendation_id = r.id) v
   WHERE r.current_version IS DISTINCT FROM v.newest`,

  `SELECT r.symbol, 'its title differs from that of its version'
   FROM r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version WHERE r.title <> v.title`,

  `SELECT r.symbol, format('version %s was adopted, but it is %s and shows version %s', a.version_number, r.state, r.current_version)
   FROM r, LATERAL (${ADOPTIONS}) a WHERE a.state = 'DECLARED' AND NOT (${IS_ADOPTED} AND a.version_number = r.current_version)`,

  // A text without a submitter was imported, perhaps as adopted.
  `SELECT r.symbol, 'it is ADOPTED, but no ballot has adopted it' FROM r
   WHERE r.state = 'ADOPTED' AND NOT EXISTS (${ADOPTIONS})
     AND (r.submitted_by_id IS NOT NULL OR EXISTS (SELECT FROM ballot WHERE recommendation_id = r.id))`,

  `SELECT r.symbol, format('amendment %s is open, but applies to version %s', a.number, a.base_version)
   FROM r JOIN amendment a ON a.recommendation_id = r.id WHERE a.settled_at IS NULL AND a.base_version <> r.current_version`,

  `SELECT r.symbol, format('amendment %s was adopted for version %s, but applies to version %s', a.number, b.version_number, a.base_version)
   FROM r JOIN amendment a ON a.recommendation_id = r.id,
     LATERAL (SELECT version_number FROM ballot WHERE amendment_id = a.id ORDER BY opened_at DESC LIMIT 1) b
   WHERE a.state = 'ADOPTED' AND a.base_version <> b.version_number`,

  `SELECT r.symbol, 'its erasure is recorded, but it has words' FROM r
   WHERE r.is_erased AND (r.title_translations <> '{}' OR EXISTS (
     SELECT FROM recommendation_version v JOIN paragraph_text t ON t.version_id = v.id WHERE v.recommendation_id = r.id AND t.text <> '${ERASED}'))`,

  `SELECT r.symbol, format('the erasure of amendment %s is recorded, but it has changes or is open', a.number)
   FROM r JOIN amendment a ON a.recommendation_id = r.id
   WHERE (r.is_erased OR a.id IN ${ERASED_AMENDMENTS}) AND (num_nonnulls(a.changes, a.amended_text, a.edits) > 0 OR a.settled_at IS NULL)`,
];
