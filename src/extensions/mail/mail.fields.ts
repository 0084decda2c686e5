import { Args, ArgsType, Ctx, Field, FieldResolver, Int, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { guard, type Policy } from "../../platform/graphql/policy.js";
import { textProblem } from "../../platform/kernel/text.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { participationById, participationIn } from "../../domain/conference/conference.loaders.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { delegationByParticipation } from "../../domain/conference/delegations/delegation.loaders.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import { type DemoMailbox, KEPT_DEMO_MAILS } from "./demo-mailbox.service.js";
import { RecipientStatus } from "./mail.enums.js";
import { dueReminderCounts, pauseByConference, recipientById, recipientCounts, RECIPIENTS } from "./mail.loaders.js";
import { DemoMail, MailPause, MailRecipient, RecipientCount } from "./mail.types.js";

const MAXIMUM_SEARCH_LENGTH = 254;
const ONLY_SECRETARIAT = "null for everybody except the people of the secretariat";

const MailRecipientConnection = connectionOf(MailRecipient, "MailRecipient");

const mayReadMail: Policy<Conference> = {
  name: "mayReadMail",
  check: async (context, { id }) => !context.principal?.apiToken && mayManage(await participationIn(context, id)),
  otherwise: "null",
};

@ArgsType()
class RecipientArgs extends PageArgs {
  @Field(() => RecipientStatus, { nullable: true, description: "Returns only people with this status." })
  status?: RecipientStatus | null;

  @Field(() => String, {
    nullable: true,
    description:
      "Returns only people whose name, address or delegation contains this. Capitals and accents do not matter.",
  })
  search?: string | null;
}

const plain = (text: string): string =>
  `lower(regexp_replace(normalize(${text}, NFD), '[\\u0300-\\u036f\\u064b-\\u065f]', '', 'g'))`;
const contains = (text: string): string => `strpos(${plain(text)}, ${plain("$3::text")}) > 0`;
const DELEGATION_NAMES =
  "concat_ws(' ', organisation, (SELECT string_agg(value, ' ') FROM jsonb_each_text(country_names)))";
const MATCHING = `${RECIPIENTS} item WHERE conference_id = $1 AND ($2::text IS NULL OR status = $2)
  AND ($3::text IS NULL OR ${contains("concat_ws(' ', display_name, address)")} OR item.id IN (
    SELECT participation_id FROM delegate WHERE withdrawn_at IS NULL AND delegation_id = ANY(ARRAY(
      SELECT id FROM delegation WHERE conference_id = $1 AND ${contains(DELEGATION_NAMES)}))))`;

@Resolver(() => Conference)
export class ConferenceMailResolver {
  /** `demoMailbox` is null on servers without demo data. */
  constructor(
    private readonly hasMailServer: boolean,
    private readonly demoMailbox: DemoMailbox | null,
  ) {}

  @FieldResolver(() => Boolean, {
    description: "Whether the secretariat can send invitations: the server has a mail server, or it is a demo.",
  })
  hasMail(): boolean {
    return this.hasMailServer || this.demoMailbox !== null;
  }

  @guard(mayReadMail)
  @FieldResolver(() => MailRecipientConnection, {
    nullable: true,
    description: `The participants with their addresses and mails, in the order of their enrolment; ${ONLY_SECRETARIAT}.`,
  })
  mailRecipients(
    @Root() { id }: Conference,
    @Args(() => RecipientArgs) args: RecipientArgs,
    @Ctx() context: Context,
  ): Promise<Page<MailRecipient>> {
    const search = args.search?.trim() || null;
    const problem = search && textProblem(search, MAXIMUM_SEARCH_LENGTH);
    if (problem) rejectArgument("search", problem);
    return loadPage(context, args, {
      name: "Conference.mailRecipients",
      from: MATCHING,
      parameters: [id, args.status ?? null, search],
      byId: recipientById,
    });
  }

  @guard(mayReadMail)
  @FieldResolver(() => [RecipientCount], {
    nullable: true,
    description: `The number of \`mailRecipients\` with each status; ${ONLY_SECRETARIAT}.`,
  })
  mailRecipientCounts(@Root() { id }: Conference, @Ctx() context: Context): Promise<RecipientCount[]> {
    return context.load(recipientCounts, id);
  }

  @guard(mayReadMail)
  @FieldResolver(() => Int, {
    nullable: true,
    description: `How many people \`sendReminders\` would remind now; ${ONLY_SECRETARIAT}.`,
  })
  dueReminderCount(@Root() { id }: Conference, @Ctx() context: Context): Promise<number> {
    return context.load(dueReminderCounts, id);
  }

  @guard(mayReadMail)
  @FieldResolver(() => MailPause, {
    nullable: true,
    description: `The pause that holds up invitations or reminders of this conference. Null if there is none, and ${ONLY_SECRETARIAT}.`,
  })
  async mailPause(@Root() { id }: Conference, @Ctx() context: Context): Promise<MailPause | null> {
    return this.hasMailServer ? context.load(pauseByConference, id) : null;
  }

  @guard(mayReadMail)
  @FieldResolver(() => [DemoMail], {
    nullable: true,
    description: `What a server with demo data shows instead of sending it: up to ${KEPT_DEMO_MAILS} mails, newest first. Null wherever mails are really sent or off, and ${ONLY_SECRETARIAT}.`,
  })
  async demoMails(@Root() { id, isDemo }: Conference, @Ctx() context: Context): Promise<DemoMail[] | null> {
    if (!this.demoMailbox || (this.hasMailServer && !isDemo)) return null;
    return this.demoMailbox.mailsOf(context.reader, id);
  }
}

@Resolver(() => MailRecipient)
export class MailRecipientResolver {
  @FieldResolver(() => Participation, { description: "The person." })
  async participation(@Root() { id }: MailRecipient, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, id))!;
  }

  @FieldResolver(() => Delegation, { nullable: true, description: "The person's delegation; null if there is none." })
  delegation(@Root() { id }: MailRecipient, @Ctx() context: Context): Promise<Delegation | null> {
    return context.load(delegationByParticipation, id);
  }
}
