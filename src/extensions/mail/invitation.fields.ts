import { Arg, Ctx, Extensions, Field, ObjectType, Query, Resolver } from "type-graphql";
import type { Keys } from "../../platform/auth/keys.js";
import type { Context } from "../../platform/graphql/context.js";
import { textIn } from "../../platform/graphql/locale.js";
import { anyone, guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import { findMailLink } from "../../domain/identity/mail-links.js";
import { Contact } from "../../domain/conference/contacts/contact.entity.js";

@ObjectType({ description: "For whom the link in a mail is, and whether it still signs in." })
@guard(inherited)
class MailInvitation {
  @Field(() => String, { description: "The name of the invited person." })
  displayName!: string;

  @Field(() => String, {
    description: "The title of the conference, in the language that is set for the person's mails.",
  })
  conferenceTitle!: string;

  @Field(() => Boolean, { description: "Whether `signIn` accepts the link. If not, use `requestMailLink`." })
  canSignIn!: boolean;
}

@Resolver()
export class InvitationResolver {
  constructor(
    private readonly keys: Keys,
    private readonly isMailOn: boolean,
  ) {}

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Query(() => MailInvitation, {
    nullable: true,
    description:
      "The invitation behind the link in a mail; null if the link neither signs in nor can get a new one. Does not use the link up, and does not require an access token. Allowed once per operation.",
  })
  mailInvitation(
    @Arg("token", () => String, { description: "What follows `#invitation=` in the link." }) token: string,
    @Ctx() context: Context,
  ): Promise<MailInvitation | null> {
    return context.reader.read(async (tx) => {
      const link = await findMailLink(tx, this.keys, token);
      if (!link || (!link.isFresh && !this.isMailOn)) return null;
      const { participationId, isFresh: canSignIn } = link;
      const { displayName, conferenceId } = await tx.findOneByOrFail(Participation, { id: participationId });
      const { title, titleTranslations } = await tx.findOneByOrFail(Conference, { id: conferenceId });
      const contact = await tx.findOneBy(Contact, { participationId });
      return { displayName, conferenceTitle: textIn(contact?.language ?? null, title, titleTranslations), canSignIn };
    });
  }
}
