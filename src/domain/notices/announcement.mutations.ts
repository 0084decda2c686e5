import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Announcement } from "./announcement.entity.js";
import { MakeAnnouncementInput, WithdrawAnnouncementInput } from "./announcement.inputs.js";
import type { AnnouncementService } from "./announcement.service.js";

const MakeAnnouncement = mutationResult(
  "makeAnnouncement",
  "The announcement was made.",
  { announcement: [Announcement, "The announcement."] },
  [InvalidInput, InvalidState],
);

const WithdrawAnnouncement = mutationResult("withdrawAnnouncement", "The announcement was withdrawn.", {
  announcement: [Announcement, "The announcement."],
});

@Resolver()
export class AnnouncementMutations {
  constructor(private readonly announcements: AnnouncementService) {}

  @mutation(
    MakeAnnouncement,
    "Gives a notice to everybody else who now takes part in the conference, or is admitted to one of its round tables. Only the secretariat may do this.",
  )
  async makeAnnouncement(@input(MakeAnnouncementInput) input: MakeAnnouncementInput, @currentViewer viewer: Viewer) {
    return MakeAnnouncement.success({ announcement: await this.announcements.make(viewer, input) });
  }

  @mutation(
    WithdrawAnnouncement,
    "Removes an announcement from the notices of all people. Only the secretariat may do this.",
  )
  async withdrawAnnouncement(
    @input(WithdrawAnnouncementInput) { announcementId }: WithdrawAnnouncementInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawAnnouncement.success({ announcement: await this.announcements.withdraw(viewer, announcementId) });
  }
}
