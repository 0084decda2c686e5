import type { Context } from "../../platform/graphql/context.js";
import { requireId } from "../../platform/graphql/input.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { ballotById } from "../ballot/ballot.loaders.js";
import { reportById } from "../breakout/breakout.loaders.js";
import { loadTableWith } from "../breakout/priority-table.loaders.js";
import { documentOf } from "../conclusions/conclusions.loaders.js";
import { ConclusionsObject } from "../conclusions/conclusions.types.js";
import { participationById, participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { delegateById } from "../conference/delegations/delegation.loaders.js";
import { EditorialCorrection } from "../drafting/corrections/editorial-correction.entity.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { recipientById } from "../../extensions/mail/mail.loaders.js";
import { findNode } from "../nodes/node.policy.js";
import { answerOf } from "../presentations/poll-answer.service.js";
import type { AnswerPollInput } from "../presentations/poll.inputs.js";
import { PollAnswerObject } from "../presentations/poll.types.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { Appointment } from "../round-table/appointment.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { Consequences } from "../structure/consequences.types.js";
import { Webhook, WebhookDelivery } from "../../extensions/webhooks/webhook.entity.js";

/** Returns null if the object is gone, or if the viewer may not read it now. */
export type Find = (context: Context, id: string) => Promise<object | null>;

/** The types in results that `node` does not find, or no longer finds after a mutation has ended the object. */
export const FIND_BY_TYPE: Readonly<Record<string, Find>> = {
  async Appointment(context, id) {
    const appointment = await context.load(appointmentById, id);
    return appointment && (await viewerRoleIn(context, appointment.roundTableId)) === "STAFF"
      ? appointment
      : findNode(context, id);
  },
  async Delegate(context, id) {
    const delegate = await context.load(delegateById, id);
    return (await manages(context, delegate)) ? delegate : findNode(context, id);
  },
  async MailRecipient(context, id) {
    const person = await context.load(participationById, id);
    return (await manages(context, person)) ? context.load(recipientById, id) : null;
  },
  async PriorityTable(context, id) {
    const report = await context.load(reportById, id);
    const plenary = await context.load(roundTableById, report?.plenaryId ?? id);
    return (await manages(context, plenary)) ? loadTableWith(context, id) : null;
  },
  async WebhookDelivery(context, id) {
    const delivery = await context.load(deliveryById, id);
    const webhook = delivery && (await context.load(webhookById, delivery.webhookId));
    return (await manages(context, webhook)) ? delivery : null;
  },
};

/** Runs after the stored fields were found. Returns null like `Find`. */
export type Derive = (context: Context, input: never) => unknown;

/** The fields of results that are not stored, with what a repeated request gets for them. */
export const DERIVED_FIELDS: Readonly<Record<string, Derive>> = {
  "AnswerPollSuccess.answer": (_, input: AnswerPollInput) => new PollAnswerObject(answerOf(input)),
  "ArrangeConclusionsSuccess.conclusions": async (context, input: { conferenceId: string }) => {
    const conferenceId = requireId(input.conferenceId);
    const document = await context.load(documentOf, conferenceId);
    return document && (await manages(context, { conferenceId })) ? new ConclusionsObject(document) : null;
  },
  "DeleteCalendarSuccess.viewer": (context) => new ViewerObject(viewerOf(context)),
  "UndoAgreementSuccess.amendment": async (context, { ballotId }: { ballotId: string }) => {
    const ballot = await context.load(ballotById, requireId(ballotId));
    return ballot && findNode(context, ballot.amendmentId!);
  },
  "UndoTextCorrectionSuccess.correction": (context, { recommendationId, version }: EditorialCorrection) =>
    context.reader.read((tx) => tx.findOneBy(EditorialCorrection, { recommendationId, version })),

  // Reports on the work of a request, which a repeat does not do. They can quote names and texts.
  "ChangeProgrammeSuccess.clashes": () => [],
  "CorrectStrawPollSuccess.warnings": () => [],
  "EnrolDelegatesSuccess.rows": () => [],
  "RemoveStaffSuccess.consequences": () => new Consequences(),
  "ReviseRecommendationSuccess.notes": () => [],
};

const appointmentById = rowBy(Appointment, "id");
const deliveryById = rowBy(WebhookDelivery, "id");
const webhookById = rowBy(Webhook, "id");

async function manages(context: Context, row: { readonly conferenceId: string } | null): Promise<boolean> {
  return row !== null && mayManage(await participationIn(context, row.conferenceId));
}
