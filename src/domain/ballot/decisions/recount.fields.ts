import { Arg, Ctx, FieldResolver, ID, Query, Resolver, Root } from "type-graphql";
import type { Reader } from "../../../platform/database/database.js";
import { unmergedBatches } from "../../../platform/database/merged-reads.js";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, signedIn } from "../../../platform/graphql/policy.js";
import { isUuid } from "../../../platform/kernel/ids.js";
import * as independent from "../../../verification/recount/recount.js";
import { participationIn } from "../../conference/conference.loaders.js";
import { mayManage } from "../../conference/conference.policy.js";
import { Ballot } from "../ballot.entity.js";
import { ballotById } from "../ballot.loaders.js";
import { Decision } from "./decision.entity.js";
import { BallotRecount, Recount } from "./recount.types.js";

/**
 * Recounts ballots with the second implementation in `src/verification/recount`, which shares no code with this folder.
 * Its fields are not shareable, so a subscription that selects them runs for its own client only.
 */
@Resolver(() => BallotRecount)
export class RecountResolver {
  @guard(signedIn)
  @Query(() => Recount, {
    nullable: true,
    description:
      "Recounts every closed ballot of a conference. For the secretariat; null for others and if there is no such conference.",
  })
  async recount(
    @Arg("conferenceId", () => ID, { description: "The conference." }) conferenceId: string,
    @Ctx() context: Context,
  ): Promise<Recount | null> {
    if (!isUuid(conferenceId)) return null;
    const id = conferenceId.toLowerCase();
    if (!mayManage(await participationIn(context, id))) return null;
    const { findings, perBallot } = await recountConference(context.reader, id);
    const ballots = perBallot.filter(({ motion }) => motion === null);
    return {
      isConsistent: findings.length === 0,
      decisionCount: ballots.filter(({ outcome }) => outcome !== null).length,
      ballots: ballots.map(toBallotRecount),
      motions: perBallot.filter(({ motion }) => motion !== null).map(toBallotRecount),
    };
  }

  @FieldResolver(() => Ballot, { description: "The ballot." })
  async ballot(@Root() recount: BallotRecount, @Ctx() context: Context): Promise<Ballot> {
    return (await context.load(ballotById, recount.ballotId))!;
  }
}

@Resolver(() => Decision)
export class DecisionRecountResolver {
  @FieldResolver(() => BallotRecount, { description: "A recount of the ballot, made now from the stored votes." })
  recount(@Root() decision: Decision, @Ctx() context: Context): Promise<BallotRecount> {
    return context.load(recountOf, decision.ballotId);
  }
}

function recountConference(reader: Reader, conferenceId: string): Promise<independent.Recount> {
  return reader.read((tx) =>
    independent.recountConference((sql, parameters) => tx.query(sql, [...parameters]), conferenceId),
  );
}

/** Loader: recounts all requested ballots of one operation together. */
async function recountOf(reader: Reader, ballotIds: readonly string[]): Promise<BallotRecount[]> {
  const found = await reader.read((tx) =>
    independent.recountBallots((sql, parameters) => tx.query(sql, [...parameters]), ballotIds),
  );
  return ballotIds.map((id) => toBallotRecount(found.get(id)!));
}
unmergedBatches.add(recountOf);

function toBallotRecount({ ballotId, agrees, findings, notes }: independent.BallotRecount): BallotRecount {
  return { ballotId, isConsistent: agrees, findings: [...findings], notes: notes.map((note) => note.text) };
}
