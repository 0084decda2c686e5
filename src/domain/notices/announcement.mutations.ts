import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { TranslationInput } from "../../platform/graphql/translations.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Announcement } from "./announcement.entity.js";
import type { AnnouncementService } from "./announcement.service.js";

@InputType({ description: "Input for making an announcement." })
export class MakeAnnouncementInput extends RetryableInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "Only the people whom this round table admits get the announcement. Omit it for the whole conference.",
  })
  roundTableId?: string | null;

  @Field(() => [TranslationInput], {
    description:
      "The text in one to four languages, up to 500 characters each. People whose language is missing read the first one.",
  })
  texts!: TranslationInput[];
}

const MakeAnnouncement = mutationResult(
  "makeAnnouncement",
  "The announcement was made.",
  { announcement: [Announcement, "The announcement."] },
  [InvalidInput, InvalidState, IdempotencyConflict],
);

@InputType({ description: "Input for withdrawing an announcement." })
class WithdrawAnnouncementInput {
  @Field(() => ID, { description: "The announcement to withdraw." })
  announcementId!: string;
}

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
    "Removes an announcement from the notices of all people. Only the secretariat may do this. Safe to repeat.",
  )
  async withdrawAnnouncement(
    @input(WithdrawAnnouncementInput) { announcementId }: WithdrawAnnouncementInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawAnnouncement.success({ announcement: await this.announcements.withdraw(viewer, announcementId) });
  }
}
