import { IsNull, Not } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { requireTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { ConferenceState } from "../conference/conference.entity.js";
import { holdStructure, lockConference, requireSecretariat } from "../conference/lock-conference.js";
import { Participation } from "../conference/participation.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { QUOTAS } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../refusals.js";
import { findAdmission } from "../round-table/access.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { Announcement } from "./announcement.entity.js";
import { AnnouncementMadeEvent, AnnouncementWithdrawnEvent } from "./announcement.events.js";
import type { MakeAnnouncementInput } from "./announcement.inputs.js";
import { Notice } from "./notice.entity.js";
import { notifyAboutAnnouncement } from "./notify.js";

const MAX_LENGTH = 500;

/** Both methods lock the conference, so only one transaction at a time writes the notices of all its people. */
export class AnnouncementService {
  constructor(private readonly transactions: Transactions) {}

  make(viewer: Viewer, input: MakeAnnouncementInput): Promise<Announcement> {
    return this.transactions.run(viewer, async (tx) => {
      const roundTableId = input.roundTableId == null ? null : requireId(input.roundTableId);
      if (roundTableId && !(await findAdmission(tx, viewer, roundTableId))) return refuse(new NotFound());
      const action = "Making an announcement";
      // Otherwise a person who is added at this moment would miss it.
      if (input.endsWithSplit)
        await holdStructure(tx, await requireSecretariat(tx, viewer, input.conferenceId, action), "write");
      const { id: conferenceId, state } = await lockConference(tx, viewer, input.conferenceId, action);
      const texts = requireTranslations("texts", input.texts, MAX_LENGTH);
      const originalLocale = input.texts[0]?.locale;
      if (!originalLocale) return refuseInput("VALUE_MISSING", "texts", "Send the text in at least one language.");
      const { endsWithSplit } = input;
      if (state === ConferenceState.CLOSED)
        refuseState("CONFERENCE_STATE", state, "The conference is CLOSED.", [{ id: conferenceId }]);
      if (endsWithSplit && !(await tx.existsBy(RoundTable, { conferenceId, splitItemId: Not(IsNull()) })))
        refuseState("ROUND_TABLE_STATE", "NOT_SPLIT", "The regions are not meeting. Omit `endsWithSplit`.");
      const message = "A conference can have {quota} announcements, including withdrawn ones.";
      requireRoom(
        "TOO_MANY_ANNOUNCEMENTS",
        await tx.countBy(Announcement, { conferenceId }),
        QUOTAS.announcements,
        message,
      );

      const id = uuidv7();
      await tx.insert(Announcement, {
        id,
        conferenceId,
        roundTableId,
        originalLocale,
        texts,
        ...(endsWithSplit && { endsWithSplit }),
      });
      const announcement = await tx.findOneByOrFail(Announcement, { id });
      await notifyAboutAnnouncement(tx, announcement, viewer.accountId);
      const { ar = null, en = null, fr = null, es = null } = texts;
      tx.publish(AnnouncementMadeEvent, conferenceId, { announcementId: id, roundTableId, ar, en, fr, es });
      return announcement;
    });
  }

  /** Deletes the notices about an announcement. Safe to repeat. */
  withdraw(viewer: Viewer, announcementId: string): Promise<Announcement> {
    const id = requireId(announcementId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = await tx.findOneBy(Announcement, { id });
      const own =
        seen && (await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId: seen.conferenceId }));
      if (!own) return refuse(new NotFound());
      if (!own.isSecretariat) {
        if (!(await tx.existsBy(Notice, { announcementId: id, participationId: own.id }))) refuse(new NotFound());
        refuseViewer("SECRETARIAT_ONLY", "Withdrawing an announcement is only for the secretariat.");
      }
      await lockConference(tx, viewer, own.conferenceId, "Withdrawing an announcement");
      const announcement = await tx.findOneByOrFail(Announcement, { id });
      if (!announcement.withdrawnAt) await withdrawAnnouncement(tx, announcement);
      return tx.findOneByOrFail(Announcement, { id });
    });
  }
}

/** The conference must be locked. */
export async function withdrawAnnouncementsOfSplit(tx: Transaction, conferenceId: string): Promise<void> {
  const where = { conferenceId, endsWithSplit: true, withdrawnAt: IsNull() };
  for (const standing of await tx.find(Announcement, { where, order: { id: "ASC" } }))
    await withdrawAnnouncement(tx, standing);
}

async function withdrawAnnouncement(tx: Transaction, { id, conferenceId }: Announcement): Promise<void> {
  await tx.query("UPDATE announcement SET withdrawn_at = clock_timestamp() WHERE id = $1", [id]);
  await tx.delete(Notice, { announcementId: id });
  tx.publish(AnnouncementWithdrawnEvent, conferenceId, { announcementId: id });
}
