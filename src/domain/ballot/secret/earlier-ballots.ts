import { setImmediate } from "node:timers/promises";
import type { EntityManager } from "typeorm";
import type { Ballot } from "../ballot.entity.js";
import { connectedWith } from "./disclosure.rules.js";
import { changedWords, isSameQuestion, type Question } from "./same-question.rules.js";

/** Returns the ids of the delegations that may vote. */
export function eligibleIds(tx: EntityManager, ballotId: string): Promise<Set<string>> {
  return idsOf(tx, "SELECT delegation_id AS id FROM ballot_eligibility WHERE ballot_id = $1", ballotId);
}

/** Returns the ids of the delegations that have voted in a secret ballot. */
export function voterIds(tx: EntityManager, ballotId: string): Promise<Set<string>> {
  return idsOf(tx, "SELECT delegation_id AS id FROM ballot_eligibility WHERE ballot_id = $1 AND has_voted", ballotId);
}

/**
 * Waits for other secret ballots of the conference that are being counted, until the commit. Otherwise two ballots on the
 * same question that close at the same moment could both publish their counts.
 */
export async function lockDisclosure(tx: EntityManager, { roundTableId }: Ballot): Promise<void> {
  await tx.query(
    "SELECT pg_advisory_xact_lock(hashtextextended('disclosure ' || conference_id, 0)) FROM round_table WHERE id = $1",
    [roundTableId],
  );
}

interface DisclosedBallot {
  readonly id: string;
  readonly recommendationId: string;
  readonly amendmentId: string | null;
  readonly voterIds: readonly string[];
}

/**
 * Returns the voters of each earlier secret ballot on the same question whose counts were published, even if it was
 * annulled. Two questions are the same if they are about the same recommendation or amendment, in any version, or if
 * their words are alike. A motion counts as a question about its text, because delegations vote alike on both.
 * Ballots that share no voter with `voters`, not even through other ballots, reveal nothing.
 */
export async function votersOfDisclosedBallots(
  tx: EntityManager,
  ballot: Ballot,
  voters: ReadonlySet<string>,
): Promise<Set<string>[]> {
  const disclosed: DisclosedBallot[] = await tx.query(
    `SELECT b.id, b.recommendation_id AS "recommendationId", b.amendment_id AS "amendmentId",
            ARRAY(SELECT e.delegation_id FROM ballot_eligibility e WHERE e.ballot_id = b.id AND e.has_voted) AS "voterIds"
     FROM ballot b JOIN decision d ON d.ballot_id = b.id AND d.votes_for IS NOT NULL JOIN round_table t ON t.id = b.round_table_id
     WHERE b.mode = 'SECRET' AND b.id <> $1
       AND t.conference_id = (SELECT conference_id FROM round_table WHERE id = $2)`,
    [ballot.id, ballot.roundTableId],
  );
  const texts = await textsOf(tx, [ballot.id, ...disclosed.map(({ id }) => id)]);
  const questionOf = (id: string): Question => toQuestion(texts.filter((text) => text.id === id));
  const question = questionOf(ballot.id);
  const same: Set<string>[] = [];
  for (const one of disclosed) {
    const isSameText = one.recommendationId === ballot.recommendationId && one.amendmentId === ballot.amendmentId;
    if (isSameText || isSameQuestion(questionOf(one.id), question)) same.push(new Set(one.voterIds));
    await setImmediate(); // long texts take some milliseconds each, and the server has other work
  }
  return connectedWith(voters, same);
}

/** A text or an amendment in one language, as it was put to the vote. */
interface VotedText {
  readonly id: string;
  readonly isAmendment: boolean;
  readonly locale: string;
  /** For an amendment: the text that it changes. */
  readonly before: string;
  readonly after: string;
}

function toQuestion(texts: readonly VotedText[]): Question {
  return {
    isAmendment: texts[0]?.isAmendment ?? false,
    changes: texts.map(({ locale, before, after }) => ({ locale, words: changedWords(before, after) })),
  };
}

/**
 * Returns what ballots are about, in all languages. The current version of a text is added to the one that was put to
 * the vote, because someone can propose it again.
 */
async function textsOf(tx: EntityManager, ballotIds: readonly string[]): Promise<VotedText[]> {
  return tx.query(
    `SELECT b.id, false AS "isAmendment", x.locale, '' AS before, x.text AS after
     FROM ballot b JOIN recommendation r ON r.id = b.recommendation_id
     JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number IN (b.version_number, r.current_version)
     JOIN recommendation_text x ON x.version_id = v.id
     WHERE b.id = ANY($1) AND b.amendment_id IS NULL
     UNION ALL
     SELECT b.id, true, v.original_locale, coalesce(p.text, a.amended_text, a.text, ''), coalesce(s.content ->> 'text', '')
     FROM ballot b CROSS JOIN LATERAL (SELECT b.subject::jsonb AS content) s
     JOIN recommendation_version v ON v.recommendation_id = b.recommendation_id AND v.number = b.version_number
     LEFT JOIN paragraph_text p ON p.version_id = v.id AND p.locale = v.original_locale
       AND p.paragraph_id = (s.content ->> 'paragraphId')::uuid
     LEFT JOIN amendment a ON a.id = (s.content ->> 'parentId')::uuid
     WHERE b.id = ANY($1) AND b.amendment_id IS NOT NULL`,
    [ballotIds],
  );
}

async function idsOf(tx: EntityManager, sql: string, ballotId: string): Promise<Set<string>> {
  const rows: { id: string }[] = await tx.query(sql, [ballotId]);
  return new Set(rows.map(({ id }) => id));
}
