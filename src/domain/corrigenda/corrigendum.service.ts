import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { isAdopted } from "../recommendation/recommendation.rules.js";
import { refuseState, requireRoom } from "../refusals.js";
import { findAdmission, lockRow, requireChair } from "../round-table/access.js";
import { type Admission, viewerRoleOf } from "../round-table/admission.policy.js";
import { findPlenaryId, lockWithPlenary } from "../round-table/lock-with-plenary.js";
import { officeOf, requireSecondPerson } from "../round-table/second-person.js";
import { carryToCopy } from "./carry-to-copy.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { CorrigendumProposedEvent } from "./corrigendum.events.js";
import { MAX_CORRIGENDA, type ProposeCorrigendumInput } from "./corrigendum.inputs.js";
import { corrigendumById, readCorrigenda } from "./corrigendum.loaders.js";
import { maySeeCorrigendum } from "./corrigendum.policy.js";
import type { Corrigendum } from "./corrigendum.types.js";
import { notifyConfirmers } from "./notify-confirmers.js";
import { requireChanges } from "./require-changes.js";
import { readShownText } from "./shown-text.loaders.js";
import { insertProposal, settleProposal } from "./write-corrigendum.js";

const { PROPOSED, ISSUED, WITHDRAWN, DECLINED } = CorrigendumState;

interface Locked {
  readonly corrigendum: Corrigendum;
  readonly text: Recommendation;
  readonly admission: Admission;
}

/** Corrects adopted texts. Every step also works after the round table and the conference are closed. */
export class CorrigendumService {
  constructor(private readonly transactions: Transactions) {}

  propose(viewer: Viewer, input: ProposeCorrigendumInput): Promise<Corrigendum> {
    const recommendationId = requireId(input.recommendationId);
    const { locale } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, admission } = await lockRow(tx, viewer, Recommendation, recommendationId);
      requireChair(admission, "Proposing a corrigendum");
      const reason = requireText("reason", input.reason, 500);
      await requireCorrectable(tx, text, locale);
      const shown = await readShownText(tx, text);
      const id = uuidv7();
      await insertProposal(tx, {
        id,
        recommendationId,
        versionId: shown.version.id,
        locale,
        reason,
        changes: requireChanges(shown, locale, input.changes),
        originId: null,
        proposedById: admission.participationId,
        proposedAs: officeOf(admission),
      });
      await notifyConfirmers(tx, text);
      tx.publish(CorrigendumProposedEvent, text.roundTableId, { recommendationId, corrigendumId: id });
      return read(tx, id);
    });
  }

  /** Does nothing if the same person has confirmed it. */
  confirm(viewer: Viewer, id: string): Promise<Corrigendum> {
    return this.withLocked(viewer, id, "Confirming a corrigendum", async (tx, { corrigendum, text, admission }) => {
      const settledById = admission.participationId;
      if (corrigendum.state === ISSUED && corrigendum.settledById === settledById) return;
      requireProposed(corrigendum);
      requireSecondPerson(admission, corrigendum, "corrigendum");
      const isLeftBehind = await carryToCopy(tx, text, corrigendum, settledById);
      await settleProposal(tx, corrigendum, { state: ISSUED, settledById, isLeftBehind });
      await notifyConfirmers(tx, text);
    });
  }

  /** Does nothing if it is withdrawn or declined already. */
  withdraw(viewer: Viewer, id: string): Promise<Corrigendum> {
    return this.withLocked(viewer, id, "Withdrawing a corrigendum", async (tx, { corrigendum, text, admission }) => {
      if (corrigendum.state === WITHDRAWN || corrigendum.state === DECLINED) return;
      requireProposed(corrigendum);
      const settledById = admission.participationId;
      const state = corrigendum.proposedById === settledById ? WITHDRAWN : DECLINED;
      await settleProposal(tx, corrigendum, { state, settledById });
      await notifyConfirmers(tx, text);
    });
  }

  /** Also locks the plenary, so that nobody forwards, merges or decides the text or its copy meanwhile. */
  private withLocked(
    viewer: Viewer,
    corrigendumId: string,
    action: string,
    work: (tx: Transaction, locked: Locked) => Promise<void>,
  ): Promise<Corrigendum> {
    const id = requireId(corrigendumId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = await findIn(tx, corrigendumById, id);
      const admitted = seen && (await findAdmission(tx, viewer, seen.roundTableId));
      if (!admitted || !maySeeCorrigendum(viewerRoleOf(admitted), seen)) return refuse(new NotFound());
      requireChair(admitted, action);
      const { roundTableId, recommendationId } = seen;
      const { admission } = await lockWithPlenary(tx, viewer, roundTableId, await findPlenaryId(tx, roundTableId));
      requireChair(admission, action);
      const lock = { mode: "pessimistic_write" } as const;
      const text = await tx.findOneOrFail(Recommendation, { where: { id: recommendationId }, lock });
      await work(tx, { corrigendum: await read(tx, id), text, admission });
      return read(tx, id);
    });
  }
}

const read = async (tx: EntityManager, id: string): Promise<Corrigendum> => (await findIn(tx, corrigendumById, id))!;

/** With one proposal for each language, the words on which it rests cannot change before it is confirmed. */
async function requireCorrectable(tx: EntityManager, text: Recommendation, locale: Locale): Promise<void> {
  if (!isAdopted(text))
    refuseState(
      "RECOMMENDATION_STATE",
      text,
      `The recommendation is ${text.state}. Only an adopted text gets a corrigendum.`,
    );
  if (await tx.existsBy(DraftingGroup, { roundTableId: text.roundTableId }))
    refuseState("TEXT_OF_GROUP", text, "This is the copy of a drafting group. Correct the text at its round table.");
  const all = await readCorrigenda(tx, text.id);
  const waiting = all.find((one) => one.state === PROPOSED && one.locale === locale);
  if (waiting)
    refuseState(
      "CORRIGENDUM_PROPOSED",
      waiting,
      "A corrigendum to this language is already proposed. Confirm or withdraw it first.",
    );
  requireRoom("QUOTA_REACHED", all.length, MAX_CORRIGENDA, "A text can have {quota} corrigenda, with withdrawn ones.");
}

function requireProposed(corrigendum: Corrigendum): void {
  if (corrigendum.state === PROPOSED) return;
  const advice = corrigendum.state === ISSUED ? " To take it back, propose another one." : "";
  refuseState("CORRIGENDUM_STATE", corrigendum, `The corrigendum is ${corrigendum.state}.${advice}`);
}
