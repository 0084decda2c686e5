import { Args, Ctx, FieldResolver, Int, Query, Resolver, Root } from "type-graphql";
import type { HeadSigner } from "../../audit-trail/head-signer.js";
import { isTrailClosed } from "../../audit-trail/is-trail-closed.js";
import { countEntries, lagsOf, type ListedEntry, listEntries, signedHeads } from "../../audit-trail/read-trail.js";
import type { Reader } from "../../platform/database/database.js";
import { connectionOf, type Page, PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Trail, TrailEntry, TrailHead, TrailKey } from "./trail.types.js";

export const TrailEntryConnection = connectionOf(TrailEntry, "TrailEntry");

@Resolver(() => Trail)
export class TrailResolver {
  constructor(private readonly signer: HeadSigner) {}

  @guard(signedIn)
  @Query(() => TrailKey, { description: "The public key for verifying the signed heads of all audit trails." })
  trailKey(): Promise<TrailKey> {
    return this.signer.key();
  }

  @FieldResolver(() => TrailHead, {
    nullable: true,
    description:
      "The newest signed head. It is at most one minute behind the newest entry. All participants may see it. Null until the first head is signed.",
  })
  head(@Root() trail: Trail, @Ctx() context: Context): Promise<TrailHead | null> {
    return context.load(headOf, trail.conferenceId);
  }

  @FieldResolver(() => Int, {
    description:
      "How long the oldest event that is not in the audit trail yet has waited, in seconds; 0 if there is none.",
  })
  lagSeconds(@Root() trail: Trail, @Ctx() context: Context): Promise<number> {
    return context.load(lagOf, trail.conferenceId);
  }

  @FieldResolver(() => TrailEntryConnection, {
    nullable: true,
    description:
      "The entries, oldest first. They show who did what in all round tables, also under a hidden name. Null except for people of the secretariat who have never been delegates.",
  })
  async entries(
    @Root() trail: Trail,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<ListedEntry> | null> {
    const own = await participationIn(context, trail.conferenceId);
    const { reader } = context;
    if (!mayManage(own) || own.apiTokenId) return null;
    if (await reader.read((tx) => tx.existsBy(Delegate, { participationId: own.id }))) return null;
    const request = pageRequest(args, "Trail.entries", (key) => /^\d{1,15}$/.test(key));
    return pageOf(
      await reader.read((tx) => listEntries(tx, trail.conferenceId, request)),
      request,
      (row) => String(row.number),
      () => reader.read((tx) => countEntries(tx, trail.conferenceId)),
    );
  }
}

@Resolver(() => Conference)
export class ConferenceTrailResolver {
  @FieldResolver(() => Trail, { description: "The audit trail of the conference." })
  trail(@Root() conference: Conference): Trail {
    return { conferenceId: conference.id };
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether the operator has closed the audit trail, which ends all proceedings. No event tells of it.",
  })
  isTrailClosed(@Root() { id }: Conference, @Ctx() context: Context): Promise<boolean> {
    return context.load(areClosed, id);
  }
}

/** The newest signed head of each conference; null if there is none. */
async function headOf(reader: Reader, conferenceIds: readonly string[]): Promise<(TrailHead | null)[]> {
  const heads = await reader.read((tx) => signedHeads(tx, conferenceIds));
  return conferenceIds.map((id) => {
    const found = heads.find((head) => head.scopeId === id);
    return found ? { ...found, short: found.hash.slice(0, 16).match(/.{4}/g)!.join(" ") } : null;
  });
}

function areClosed(reader: Reader, conferenceIds: readonly string[]): Promise<boolean[]> {
  return reader.read(async (tx) => {
    const closed: boolean[] = [];
    for (const id of conferenceIds) closed.push(await isTrailClosed(tx, id));
    return closed;
  });
}

/** For each conference, how many whole seconds the oldest event has waited to enter the audit trail. */
async function lagOf(reader: Reader, conferenceIds: readonly string[]): Promise<number[]> {
  return reader.read((tx) => lagsOf(tx, conferenceIds));
}
