import { Arg, createUnionType, Ctx, Extensions, FieldResolver, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { returnDomainErrors } from "../../platform/graphql/mutation.js";
import { anyone, guard } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { areSimilar, spellingOf } from "../accreditation/person-names.rules.js";
import { Conference } from "../conference/conference.entity.js";
import { participationById, participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Country } from "../conference/countries/country.types.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { Participation } from "../conference/participation.entity.js";
import type { Resources } from "../domain-module.js";
import type { AskingService } from "./asking.service.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinObstacle } from "./joining.enums.js";
import { JoiningRefused } from "./joining.errors.js";
import { CODE } from "./joining.inputs.js";
import {
  countryOfRequest,
  delegationFor,
  delegationsByIdentity,
  joiningOf,
  obstacleFor,
  obstaclesOf,
  peopleForRequests,
  peopleKeyOf,
  waitingRequestsOf,
} from "./joining.loaders.js";
import { maySeeJoiningCode } from "./joining.policy.js";
import { isTranslator, longCodeOf } from "./joining.rules.js";
import { JoiningInvitation, JoiningObject, OwnJoinRequest, StartedMeeting } from "./joining.types.js";
import type { StarterService } from "./starter.service.js";

@Resolver(() => Conference)
export class ConferenceJoiningResolver {
  constructor(private readonly server: Pick<Resources, "publicOrigin" | "isMeeting" | "encryption">) {}

  @shareable
  @FieldResolver(() => JoiningObject, { description: "Whether and how people can ask to join." })
  async joining(@Root() { id }: Conference, @Ctx() context: Context): Promise<JoiningObject> {
    const joining = await context.load(joiningOf, id);
    const open = joining?.isOpen ? joining : null;
    const shown = open && (await maySeeJoiningCode(context, id)) ? open : null;
    return {
      isOpen: open !== null,
      code: shown && shown.code,
      // The first request of a phone to a meeting is not encrypted, and browsers do not send the fragment.
      path: shown && `/join/${this.server.isMeeting ? "#" : ""}${longCodeOf(shown)}`,
      origin: this.server.publicOrigin(),
      isUnencrypted: this.server.isMeeting && this.server.encryption === "none",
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
    if (!mayManage(await participationIn(context, id))) return null;
    return context.load(waitingRequestsOf, id);
  }
}

@Resolver(() => JoinRequest)
export class JoinRequestResolver {
  @FieldResolver(() => String, { description: "The name that the person has typed. Nobody has checked it." })
  async name(@Root() { name, participationId }: JoinRequest, @Ctx() context: Context): Promise<string> {
    return name ?? (await context.load(participationById, participationId!))!.displayName;
  }

  @FieldResolver(() => Country, {
    description:
      "The country for which the person asks. Without one, it has the code ZZ, and the name of the organisation or the word for a translator.",
  })
  async country(@Root() request: JoinRequest, @Ctx() context: Context): Promise<Country> {
    return countryOfRequest(request, (await this.delegation(request, context))?.countryNames);
  }

  @FieldResolver(() => Boolean, { description: "Whether the person asks to translate." })
  isTranslator(@Root() request: JoinRequest): boolean {
    return isTranslator(request);
  }

  @FieldResolver(() => Delegation, {
    nullable: true,
    description: "The delegation of the country or organisation; null if there is none yet.",
  })
  async delegation(@Root() request: JoinRequest, @Ctx() context: Context): Promise<Delegation | null> {
    return delegationFor(request, await context.load(delegationsByIdentity, request.conferenceId)) ?? null;
  }

  @FieldResolver(() => [Participation], {
    description:
      "The people whose new phone this can be: those of the delegation with the head first, or the translators. Never the secretariat.",
  })
  async people(@Root() request: JoinRequest, @Ctx() context: Context): Promise<Participation[]> {
    const key = peopleKeyOf(request, await context.load(delegationsByIdentity, request.conferenceId));
    const ids = key ? await context.load(peopleForRequests, key) : [];
    return Promise.all(ids.map(async (id) => (await context.load(participationById, id))!));
  }

  @FieldResolver(() => Participation, {
    nullable: true,
    description:
      "The first of `people` who has the typed name, apart from case and accents. Anybody can type a name, so this proves nothing.",
  })
  async namesake(@Root() request: JoinRequest, @Ctx() context: Context): Promise<Participation | null> {
    const typed = spellingOf(await this.name(request, context));
    const people = await this.people(request, context);
    return people.find(({ displayName }) => areSimilar(typed, spellingOf(displayName))) ?? null;
  }

  @FieldResolver(() => JoinObstacle, {
    nullable: true,
    description: "Why it cannot be admitted together with others; null if it can be, or is admitted.",
  })
  async obstacle(@Root() request: JoinRequest, @Ctx() context: Context): Promise<JoinObstacle | null> {
    if (request.isAdmitted) return null;
    const obstacles = await context.load(obstaclesOf, request.conferenceId);
    return obstacleFor(request, obstacles, await context.load(delegationsByIdentity, request.conferenceId));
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

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Query(() => Boolean, {
    description:
      "Whether the device with this secret was signed out because the secretariat admitted a new one for its person. Does not require an access token. Allowed once per operation.",
  })
  isReplacedDevice(
    @Arg("secret", () => String, { description: "The secret of `askToJoin`." }) secret: string,
  ): Promise<boolean> {
    return this.asking.isReplacedDevice(secret);
  }

  @FieldResolver(() => String, TITLE)
  title(@Root() root: OwnJoinRequest, @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null): string {
    return textIn(locale, root.title, root.titleTranslations);
  }
}

@Resolver()
export class StartedMeetingResolver {
  constructor(private readonly starters: StarterService) {}

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Query(() => [StartedMeeting], {
    description:
      "The up to 20 meetings with which this secret can continue, the newest first. Does not require an access token. Allowed once per operation.",
  })
  startedMeetings(
    @Arg("secret", () => String, { description: "The `starterSecret` of `startRoundTable`." }) secret: string,
  ): Promise<StartedMeeting[]> {
    return this.starters.meetingsOf(secret);
  }
}
