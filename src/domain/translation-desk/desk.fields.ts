import { Arg, Ctx, FieldResolver, ID, Query, Resolver, Root, Subscription } from "type-graphql";
import type { PolledSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { participationById, participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { type DeskAccess, deskAccessOf, readDesks } from "./desk-access.js";
import { DeskFeed } from "./desk-feed.service.js";
import { TranslationDesk } from "./desk.types.js";
import type { EngineSettings } from "./engine/engine-settings.rules.js";
import { assignmentsOf, consentOf, translatorsOf } from "./queue.loaders.js";

const ROUND_TABLE = { description: "The round table." };

@Resolver()
export class TranslationDeskResolver {
  @guard(signedIn)
  @Query(() => [TranslationDesk], {
    description: "The desks at which the viewer may translate, in the order of their round tables.",
  })
  async translationDesks(@Ctx() context: Context): Promise<TranslationDesk[]> {
    const desks = await readDesks(context.reader, viewerOf(context).accountId);
    return Promise.all(desks.map((access) => deskFor(context, access)));
  }

  @guard(signedIn)
  @Query(() => TranslationDesk, {
    nullable: true,
    description: "The desk of a round table; null unless the viewer is one of its translators or belongs to its staff.",
  })
  translationDesk(
    @Arg("roundTableId", () => ID, ROUND_TABLE) id: string,
    @Ctx() context: Context,
  ): Promise<TranslationDesk | null> {
    return findDesk(context, id);
  }

  @guard(signedIn)
  @Subscription(() => TranslationDesk, {
    description:
      "The desk of a round table, at once and again when it may have changed, usually within a second. Each message is the whole state, so there is no `after`; the SDK follows it with `followState`. A state can repeat, and a slow client receives only the newest. Fails with NOT_FOUND if `translationDesk` would be null, and ends with REVOKED when it becomes null.",
    subscribe: ({ args, context }: { args: { roundTableId: string }; context: Context }) =>
      follow(context, args.roundTableId),
  })
  async liveTranslationDesk(
    @Arg("roundTableId", () => ID, ROUND_TABLE) id: string,
    @Ctx() context: Context,
  ): Promise<TranslationDesk> {
    const desk = await findDesk(context, id);
    if (!desk) throw new RequestError("REVOKED", "You no longer translate at this round table.");
    return desk;
  }
}

@Resolver(() => RoundTable)
export class RoundTableTranslatorsResolver {
  constructor(private readonly engine: EngineSettings | null) {}

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether it has a translator, or machine translation is on. Otherwise nobody is expected to translate, although its staff can. Until it is over, `TranslationSwitchedEvent` follows a change.",
  })
  async isTranslated(@Root() { id, conferenceId }: RoundTable, @Ctx() context: Context): Promise<boolean> {
    if ((await context.load(translatorsOf, id)).length > 0) return true;
    return (
      this.engine !== null && (await context.load(consentOf, conferenceId))?.destination === this.engine.destination
    );
  }

  @FieldResolver(() => [Participation], {
    nullable: true,
    description: "Its translators; null unless the viewer is one of them or belongs to its staff.",
  })
  async translators(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<Participation[] | null> {
    if (!(await deskAccessOf(context, id))) return null;
    const translators = await context.load(translatorsOf, id);
    return Promise.all(
      translators.map(async ({ participationId }) => (await context.load(participationById, participationId))!),
    );
  }
}

@Resolver(() => Participation)
export class TranslatorResolver {
  @FieldResolver(() => [ID], {
    nullable: true,
    description:
      "The round tables at which the person is a translator; null unless the viewer is this person or belongs to the secretariat.",
  })
  async translatedRoundTableIds(
    @Root() { id, conferenceId }: Participation,
    @Ctx() context: Context,
  ): Promise<string[] | null> {
    const own = await participationIn(context, conferenceId);
    if (own?.id !== id && !mayManage(own)) return null;
    return (await context.load(assignmentsOf, id)).map(({ roundTableId }) => roundTableId);
  }
}

async function follow(context: Context, id: string): Promise<PolledSource> {
  const desk = await findDesk(context, id);
  if (!desk) throw new RequestError("NOT_FOUND", "There is no round table with this id at which you may translate.");
  return context.services.get(DeskFeed).sourceFor(desk.roundTableId);
}

async function findDesk(context: Context, id: string): Promise<TranslationDesk | null> {
  const access = isUuid(id) ? await deskAccessOf(context, id.toLowerCase()) : null;
  return access && deskFor(context, access);
}

async function deskFor(context: Context, access: DeskAccess): Promise<TranslationDesk> {
  return new TranslationDesk((await context.load(roundTableById, access.roundTableId))!, access);
}
