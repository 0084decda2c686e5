import type { MigrationInterface, QueryRunner } from "typeorm";
import {
  type AmendmentChange,
  type Consequence,
  consequencesOfRevision,
  type Paragraph,
} from "./1764000024000-MergeAmendments/consequences.js";
import { applyEdits, editsBetween, keepTypography } from "./1764000024000-MergeAmendments/word-edits.js";

/**
 * Stores which phrases an amendment changes, so that several amendments to one paragraph can be adopted. Adds translations
 * of amendments.
 */
export class MergeAmendments1764000024000 implements MigrationInterface {
  name = "MergeAmendments1764000024000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE amendment ADD COLUMN edits jsonb, ADD COLUMN alternatives integer array NOT NULL DEFAULT '{}'",
    );
    // Several adopted amendments can make a paragraph longer than a proposed text may be.
    await runner.query("ALTER TABLE paragraph_text DROP CONSTRAINT paragraph_text_length");
    await runner.query(
      "ALTER TABLE paragraph_text ADD CONSTRAINT paragraph_text_length CHECK (length(text) BETWEEN 1 AND 200000)",
    );
    await runner.query(`
      CREATE TABLE amendment_text (
        amendment_id uuid NOT NULL,
        locale text NOT NULL,
        text text NOT NULL,
        edits jsonb,
        filed_by_id uuid NOT NULL,
        CONSTRAINT amendment_text_size CHECK (length(text) BETWEEN 1 AND 200000),
        CONSTRAINT amendment_text_amendment_id_locale_pk PRIMARY KEY (amendment_id, locale),
        CONSTRAINT amendment_text_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES amendment (id),
        CONSTRAINT amendment_text_filed_by_id_fk FOREIGN KEY (filed_by_id) REFERENCES participation (id)
      )`);
    // The role of a server that does not own its tables: docs/audit.md.
    await runner.query(`
      DO $$ BEGIN
        IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'rotunda_app') THEN
          GRANT SELECT, INSERT, UPDATE, DELETE ON amendment_text TO rotunda_app;
        END IF;
      END $$`);
    await storeEdits(runner);
  }

  /** Pending amendments keep their merged texts. */
  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE amendment_text");
    await runner.query("ALTER TABLE paragraph_text DROP CONSTRAINT paragraph_text_length");
    // Longer paragraphs stay unchanged. The old limit applies to new ones.
    await runner.query(
      "ALTER TABLE paragraph_text ADD CONSTRAINT paragraph_text_length CHECK (length(text) BETWEEN 1 AND 20000) NOT VALID",
    );
    await runner.query("ALTER TABLE amendment DROP COLUMN edits, DROP COLUMN alternatives");
  }
}

interface Row extends AmendmentChange {
  readonly recommendationId: string;
  /** The version that was current when the amendment was proposed, put to the vote or rejected. */
  readonly since: number;
  readonly until: number;
}

/**
 * Computes the edits of all amendments that can still be adopted. A rejected one can, if its ballot is annulled. Until
 * now, an amendment contained the whole paragraph as it was at the proposal. So its edits are computed in that version
 * and then moved to the current one. Otherwise it would undo what the sponsors have accepted since. An amendment that is
 * put to the vote keeps exactly the text of its ballot.
 */
async function storeEdits(runner: QueryRunner): Promise<void> {
  const rows: Row[] = await runner.query(`
    SELECT a.id, a.number, a.kind, a.paragraph_id AS "paragraphId", a.place, a.paragraph_kind AS "paragraphKind",
           a.parent_id AS "parentId", coalesce(a.amended_text, a.text) AS text, a.edits, a.alternatives,
           a.recommendation_id AS "recommendationId", a.base_version AS until,
           CASE WHEN a.state IN ('PROPOSED', 'IN_ORDER') THEN coalesce(
             (SELECT max(v.number) FROM recommendation_version v JOIN recommendation_paragraph p ON p.version_id = v.id
              WHERE v.recommendation_id = a.recommendation_id AND v.created_at <= a.proposed_at AND p.paragraph_id = a.paragraph_id),
             a.base_version) ELSE a.base_version END AS since
    FROM amendment a WHERE a.text IS NOT NULL AND (a.settled_at IS NULL OR a.state = 'REJECTED') ORDER BY a.number`);
  await runner.query("ALTER TABLE amendment DISABLE TRIGGER amendment_settled");
  for (const top of rows.filter(({ parentId }) => parentId === null)) {
    const subs = rows.filter(({ parentId }) => parentId === top.id);
    const [before, after] = [
      await readParagraphs(runner, top, top.since),
      await readParagraphs(runner, top, top.until),
    ];
    const paragraph = before.find(({ id }) => id === top.paragraphId);
    const changes = [
      paragraph ? withEdits(top, paragraph.text, top.number) : top,
      ...subs.map((sub) => withEdits(sub, top.text!, top.number + sub.number / 1_000)),
    ];
    const effects = paragraph ? consequencesOfRevision(before, after, changes) : new Map<string, Consequence>();
    const current = changes.filter(({ id }) => effects.get(id)?.change !== null);
    for (const { id } of changes.filter((one) => !current.includes(one)))
      await runner.query("UPDATE amendment SET state = 'LAPSED', reason = $2, settled_at = now() WHERE id = $1", [
        id,
        effects.get(id)!.reason,
      ]);
    await runner.query(
      `UPDATE amendment a SET edits = c.edits, amended_text = nullif(c.text, a.text)
       FROM json_to_recordset($1::json) AS c(id uuid, edits jsonb, text text) WHERE a.id = c.id`,
      [JSON.stringify(current.map((change) => effects.get(change.id)?.change ?? change))],
    );
  }
  await runner.query("ALTER TABLE amendment ENABLE TRIGGER amendment_settled");
}

function withEdits(change: AmendmentChange, before: string, order: number): AmendmentChange {
  const edits = editsBetween(before, keepTypography(before, change.text!), order);
  return { ...change, edits, text: applyEdits(before, edits) };
}

function readParagraphs(runner: QueryRunner, { recommendationId }: Row, version: number): Promise<Paragraph[]> {
  return runner.query(
    `SELECT p.paragraph_id AS id, p.kind, p.place, t.text FROM recommendation_version v
     JOIN recommendation_paragraph p ON p.version_id = v.id
     JOIN paragraph_text t ON t.version_id = v.id AND t.paragraph_id = p.paragraph_id AND t.locale = v.original_locale
     WHERE v.recommendation_id = $1 AND v.number = $2 ORDER BY p.position`,
    [recommendationId, version],
  );
}
