import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { InvalidState, NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference } from "../conference/conference.entity.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import type { ConferenceChangeHook } from "../conference/conference.service.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import { RecommendationState } from "../recommendation/recommendation.entity.js";
import { requireVersion } from "../require-seen.js";
import { lockRoundTable, requireNoOpenBallot } from "../round-table/access.js";
import { RoundTable, RoundTableKind, RoundTableState } from "../round-table/round-table.entity.js";
import { Conclusions } from "./conclusions.entity.js";
import { ConclusionsArrangedEvent, ConclusionsPublishedEvent } from "./conclusions.events.js";
import { type ArrangedConclusions, documentOf, paragraphsOfItems } from "./conclusions.loaders.js";
import type { ArrangeConclusionsInput, PublishConclusionsInput } from "./conclusions.inputs.js";
import { documentHash, hashWithParagraphs } from "./conclusions.rules.js";
import { ErrorReason } from "../error-reason.enums.js";
import { CONCLUSIONS_CONTENT, PUBLISHED_CONCLUSIONS_ROWS } from "./conclusions.audit.js";

const MAX_PREAMBLE_LENGTH = 20_000;
const MAX_ITEMS = 500;

export interface Preamble {
  readonly locale: Locale;
  readonly text: string;
}

/** A conference whose plenary is locked for a mutation by the secretariat. */
interface LockedPlenary {
  readonly conference: Conference;
  readonly plenary: RoundTable;
  readonly participationId: string;
  readonly conclusions: Conclusions | null;
}

/** Lets the secretariat prepare and publish the conclusions, the final document of a conference. */
export class ConclusionsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onConferenceChange: ConferenceChangeHook,
  ) {}

  /** Saves the draft: the endorsed recommendations in order, with a preamble. Replaces the earlier draft. */
  async arrange(viewer: Viewer, input: ArrangeConclusionsInput): Promise<ArrangedConclusions> {
    const ids = input.recommendationIds.map(requireId);
    return this.asSecretariat(viewer, input.conferenceId, async (tx, locked) => {
      const { conference, plenary, conclusions } = locked;
      requireItems(ids);
      const preamble = requirePreamble(input.preamble);
      if (conclusions?.publishedAt) refuse(alreadyPublished());
      const version = conclusions?.version ?? 0;
      requireVersion(input.expectedVersion, version);
      for (const { locale } of preamble)
        if (!conference.workingLanguages.includes(locale))
          refuseInput("NOT_WORKING_LANGUAGE", "preamble", `${locale} is not a working language of the conference.`);
      await requireEndorsed(tx, plenary.id, ids);
      await saveArrangement(tx, conference.id, version + 1, locked.participationId, ids, preamble);
      const payload = { version: version + 1 };
      tx.publish(ConclusionsArrangedEvent, conference.id, payload);
    });
  }

  /** Publishes the document to all participants. It can never change afterwards. Safe to repeat. */
  async publish(
    viewer: Viewer,
    { conferenceId, expectedVersion, leftOutIds }: PublishConclusionsInput,
  ): Promise<ArrangedConclusions> {
    return this.asSecretariat(
      viewer,
      conferenceId,
      async (tx, { conference, plenary, participationId, conclusions }) => {
        if (!conclusions)
          return refuseState(
            "CONCLUSIONS_INCOMPLETE",
            "DRAFT",
            "Nothing is arranged yet. Use arrangeConclusions first.",
          );
        requireVersion(expectedVersion, conclusions.version);
        if (conclusions.publishedAt) return;
        await requireNoOpenBallot(tx, plenary.id, plenary.state);
        await requireDeclared(tx, plenary);
        await requireComplete(tx, plenary.id);
        await requireNamed(tx, conference.id, leftOutIds?.map(requireId) ?? []);
        const document = await readDocument(tx, conference.id);
        const hash = documentHash(document);
        const paragraphs = await paragraphsOfItems(
          { read: (work) => work(tx) },
          document.items.map(({ versionId }) => versionId),
        );
        await tx.query(
          "UPDATE conclusions SET published_at = clock_timestamp(), published_by_id = $2, hash = $3, paragraphs_hash = $4 WHERE conference_id = $1",
          [conference.id, participationId, hash, hashWithParagraphs(hash, paragraphs)],
        );
        tx.auditNew(CONCLUSIONS_CONTENT, conference.id);
        await tx.audit(PUBLISHED_CONCLUSIONS_ROWS, { conference_id: conference.id });
        const payload = { conferenceId: conference.id };
        // The topic of a cancelled plenary has ended, but the audit trail needs the event.
        const topicId = plenary.state === RoundTableState.CANCELLED ? conference.id : plenary.id;
        tx.publish(ConclusionsPublishedEvent, topicId, payload);
        await this.onConferenceChange(tx, conference.id);
      },
    );
  }

  /**
   * Runs `work` for a member of the secretariat. The exclusive lock on the plenary ensures that nothing is endorsed and
   * no ballot is opened there in the meantime.
   */
  private async asSecretariat(
    viewer: Viewer,
    conferenceId: string,
    work: (tx: Transaction, locked: LockedPlenary) => Promise<void>,
  ): Promise<ArrangedConclusions> {
    const id = requireId(conferenceId);
    return this.transactions.run(viewer, async (tx) => {
      const participation = await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId: id });
      if (!participation) return refuse(new NotFound());
      if (!mayManage(participation))
        refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can arrange and publish conclusions.");
      const found = await tx.findOneBy(RoundTable, { conferenceId: id, kind: RoundTableKind.PLENARY });
      const conference = await tx.findOneByOrFail(Conference, { id });
      if (!found)
        return refuseState(
          "NO_PLENARY",
          conference,
          "The conference has no plenary, which would have to endorse the recommendations.",
        );
      const { roundTable: plenary } = await lockRoundTable(tx, viewer, found.id, "write");
      const conclusions = await tx.findOneBy(Conclusions, { conferenceId: id });
      await work(tx, { conference, plenary, participationId: participation.id, conclusions });
      return readDocument(tx, id);
    });
  }
}

function alreadyPublished(): InvalidState {
  return new InvalidState(
    ErrorReason.CONCLUSIONS_PUBLISHED,
    "PUBLISHED",
    "The conclusions are published and can no longer be changed.",
  );
}

function requireItems(ids: readonly string[]): void {
  const field = "recommendationIds";
  requireDistinct(field, ids, "Send each recommendation only once.");
  if (ids.length > MAX_ITEMS) refuseInput("VALUE_OUT_OF_RANGE", field, `Send at most ${MAX_ITEMS} recommendations.`);
}

function requirePreamble(preamble: readonly Preamble[]): Preamble[] {
  const languages = preamble.map(({ locale }) => locale);
  requireDistinct("preamble", languages, "Send at most one text for each language.");
  return preamble.map(({ locale, text }) => ({ locale, text: requireText("preamble", text, MAX_PREAMBLE_LENGTH) }));
}

async function requireEndorsed(tx: EntityManager, plenaryId: string, ids: readonly string[]): Promise<void> {
  const rows: { id: string; state: RecommendationState; symbol: string }[] = await tx.query(
    "SELECT id, state, symbol FROM recommendation WHERE id = ANY($1) AND round_table_id = $2",
    [ids, plenaryId],
  );
  if (rows.length < ids.length) refuse(new NotFound());
  for (const { id, state, symbol } of rows)
    if (state !== RecommendationState.ADOPTED)
      refuseState(
        "RECOMMENDATION_STATE",
        state,
        `${symbol} is ${state}. Conclusions can contain only recommendations that the plenary endorsed.`,
        [{ id }],
      );
}

/** A decision without an eligible delegation cannot be declared, and after the close of the plenary not annulled either. */
async function requireDeclared(tx: EntityManager, plenary: RoundTable): Promise<void> {
  const undeclared: { id: string }[] = await tx.query(
    `SELECT b.id FROM ballot b JOIN decision d ON d.ballot_id = b.id JOIN recommendation r ON r.id = b.recommendation_id
     WHERE b.round_table_id = $1 AND b.state = 'CLOSED' AND b.amendment_id IS NULL AND b.motion_id IS NULL AND d.outcome = 'ADOPTED' AND r.state = 'UNDER_CONSIDERATION'
       AND d.eligible > 0`,
    [plenary.id],
  );
  if (undeclared.length > 0)
    refuseState(
      "DECISION_NOT_DECLARED",
      plenary.state,
      "A decision of the plenary is not declared yet. Declare or annul it first.",
      undeclared,
    );
}

/** Throws `InvalidState` if the draft does not contain exactly the endorsed recommendations. */
async function requireComplete(tx: EntityManager, plenaryId: string): Promise<void> {
  const rows: { id: string; symbol: string; state: RecommendationState }[] = await tx.query(
    `SELECT r.id, r.symbol, r.state FROM recommendation r LEFT JOIN conclusion_item i ON i.recommendation_id = r.id
     WHERE r.round_table_id = $1 AND (r.state = 'ADOPTED') <> (i.position IS NOT NULL) ORDER BY r.number`,
    [plenaryId],
  );
  if (rows.length === 0) return;
  const problems = rows.map(({ symbol, state }) =>
    state === RecommendationState.ADOPTED ? `${symbol} has no place yet` : `${symbol} is ${state} now`,
  );
  refuseState("CONCLUSIONS_INCOMPLETE", "DRAFT", `${problems.join("; ")}. Arrange the conclusions again.`, rows);
}

/** The conclusions never change, so what a region has adopted and the plenary has not decided stays out of them for good. */
async function requireNamed(tx: EntityManager, conferenceId: string, leftOutIds: readonly string[]): Promise<void> {
  const texts: { id: string; symbol: string }[] = await tx.query(
    `SELECT r.id, r.symbol FROM recommendation r JOIN round_table t ON t.id = r.round_table_id
     WHERE t.conference_id = $1 AND r.removed_at IS NULL AND CASE t.kind
       WHEN 'PLENARY' THEN r.state IN ('PROPOSED', 'UNDER_CONSIDERATION') AND EXISTS (SELECT FROM recommendation_origin WHERE recommendation_id = r.id)
       ELSE r.state = 'ADOPTED' AND NOT EXISTS (SELECT FROM drafting_group WHERE round_table_id = t.id) END
     ORDER BY t.position, r.number`,
    [conferenceId],
  );
  const named = new Set(leftOutIds);
  const unnamed = texts.filter(({ id }) => !named.has(id));
  if (unnamed.length === 0) return;
  const symbols = unnamed.map(({ symbol }) => symbol).join(", ");
  const message = `The plenary has not decided on ${symbols}. Use forwardRecommendation and openBallot first or, to leave them out for good, send \`leftOutIds: ${JSON.stringify(texts.map(({ id }) => id))}\`.`;
  refuseState("TEXTS_LEFT_OUT", "DRAFT", message, unnamed);
}

async function saveArrangement(
  tx: EntityManager,
  conferenceId: string,
  version: number,
  by: string,
  ids: readonly string[],
  preamble: readonly Preamble[],
): Promise<void> {
  await tx.query(
    `INSERT INTO conclusions (conference_id, version, arranged_by_id) VALUES ($1, $2, $3)
     ON CONFLICT (conference_id) DO UPDATE SET version = excluded.version, arranged_by_id = excluded.arranged_by_id, arranged_at = now()`,
    [conferenceId, version, by],
  );
  await tx.query("DELETE FROM conclusion_item WHERE conference_id = $1", [conferenceId]);
  await tx.query("DELETE FROM conclusion_preamble WHERE conference_id = $1", [conferenceId]);
  await tx.query(
    `INSERT INTO conclusion_item (conference_id, position, recommendation_id)
     SELECT $1, r.position, r.id FROM unnest($2::uuid[]) WITH ORDINALITY AS r(id, position)`,
    [conferenceId, ids],
  );
  await tx.query(
    `INSERT INTO conclusion_preamble (conference_id, locale, text)
     SELECT $1, p.locale, p.text FROM json_to_recordset($2::json) AS p(locale text, text text)`,
    [conferenceId, JSON.stringify(preamble)],
  );
}

async function readDocument(tx: EntityManager, conferenceId: string): Promise<ArrangedConclusions> {
  const [document] = await documentOf({ read: (work) => work(tx) }, [conferenceId]);
  return document!;
}
