import { Arg, createUnionType, Ctx, Extensions, FieldResolver, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { returnDomainErrors } from "../../platform/graphql/mutation.js";
import { anyone, guard } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { participationById, participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Country } from "../conference/country.types.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import type { AskingService } from "./asking.service.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinObstacle } from "./joining.enums.js";
import { JoiningRefused } from "./joining.errors.js";
import { CODE } from "./joining.inputs.js";
import { countryFor, delegationsByCountry, joiningOf, obstaclesOf, waitingRequestsOf } from "./joining.loaders.js";
import { longCodeOf } from "./joining.rules.js";
import { JoiningInvitation, JoiningObject, OwnJoinRequest } from "./joining.types.js";

@Resolver(() => Conference)
export class ConferenceJoiningResolver {
  constructor(private readonly publicOrigin: () => string | null) {}

  @shareable
  @FieldResolver(() => JoiningObject, { description: "Whether and how people can ask to join." })
  async joining(@Root() { id }: Conference, @Ctx() context: Context): Promise<JoiningObject> {
    const joining = await context.load(joiningOf, id);
    const open = joining?.isOpen ? joining : null;
    return {
      isOpen: open !== null,
      code: open && open.code,
      path: open && `/join/${longCodeOf(open)}`,
      origin: this.publicOrigin(),
      expiresAt: open && open.expiresAt,
      allowsNewCountries: joining?.allowsNewCountries ?? false,
    };
  }

  @FieldResolver(() => [JoinRequest], {
    nullable: true,
    description:
      "The up to 1,000 people who wait to be admitted, the oldest request first. No event announces a request, so ask every few seconds. Null unless the viewer belongs to the secretariat.",
  })
  async joinRequests(@Root() { id }: Conference, @Ctx() context: Context): Promise<JoinRequest[] | null> {
    return mayManage(await participationIn(context, id)) ? context.load(waitingRequestsOf, id) : null;
  }
}

@Resolver(() => JoinRequest)
export class JoinRequestResolver {
  @FieldResolver(() => String, { description: "The name that the person has typed. Nobody has checked it." })
  async name(@Root() { name, participationId }: JoinRequest, @Ctx() context: Context): Promise<string> {
    return name ?? (await context.load(participationById, participationId!))!.displayName;
  }

  @FieldResolver(() => Country, { description: "The country for which the person asks." })
  async country(@Root() { conferenceId, countryCode }: JoinRequest, @Ctx() context: Context): Promise<Country> {
    return countryFor(countryCode, await context.load(delegationsByCountry, conferenceId));
  }

  @FieldResolver(() => Delegation, { nullable: true, description: "The delegation of the country; null if it is new." })
  async delegation(@Root() request: JoinRequest, @Ctx() context: Context): Promise<Delegation | null> {
    return (await context.load(delegationsByCountry, request.conferenceId)).get(request.countryCode) ?? null;
  }

  @FieldResolver(() => JoinObstacle, {
    nullable: true,
    description: "Why it cannot be admitted together with others; null if it can be, or is admitted.",
  })
  async obstacle(@Root() request: JoinRequest, @Ctx() context: Context): Promise<JoinObstacle | null> {
    if (request.isAdmitted) return null;
    return (await context.load(obstaclesOf, request.conferenceId)).get(request.countryCode) ?? null;
  }
}

const JoiningInvitationResult = createUnionType({
  name: "JoiningInvitationResult",
  description: "The result of `joiningInvitation`.",
  types: () => [JoiningInvitation, JoiningRefused] as const,
});

const TITLE = { description: "The title of the conference in one language, or else the original one." };
const LANGUAGE = { nullable: true, description: "The language; the original language if omitted." };

@Resolver(() => JoiningInvitation)
export class JoiningInvitationResolver {
  constructor(private readonly asking: AskingService) {}

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Query(() => JoiningInvitationResult, {
    description:
      "What somebody needs for `askToJoin`: the title and the countries. Does not require an access token. Allowed once per operation.",
  })
  joiningInvitation(
    @Arg("code", () => String, { description: CODE }) code: string,
    @Ctx() context: Context,
  ): Promise<object> {
    return returnDomainErrors(() => this.asking.invitation(code, context.clientAddress));
  }

  @FieldResolver(() => String, TITLE)
  title(@Root() root: JoiningInvitation, @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null): string {
    return textIn(locale, root.title, root.titleTranslations);
  }
}

@Resolver(() => OwnJoinRequest)
export class OwnJoinRequestResolver {
  constructor(private readonly asking: AskingService) {}

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Query(() => OwnJoinRequest, {
    nullable: true,
    description:
      "The request that has this secret. Ask every few seconds until it is admitted. Null if it was refused or has expired, or if the access that it gave has ended. Does not require an access token. Allowed once per operation.",
  })
  joinRequest(
    @Arg("secret", () => String, { description: "The secret of `askToJoin`." }) secret: string,
  ): Promise<OwnJoinRequest | null> {
    return this.asking.ownRequest(secret);
  }

  @FieldResolver(() => String, TITLE)
  title(@Root() root: OwnJoinRequest, @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null): string {
    return textIn(locale, root.title, root.titleTranslations);
  }
}
