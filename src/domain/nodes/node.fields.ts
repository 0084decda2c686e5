import { Arg, Ctx, FieldResolver, ID, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { DomainError } from "../../platform/graphql/domain-errors.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { LIMITS } from "../../platform/graphql/limits.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { ErrorReason } from "../error-reason.enums.js";
import { findNode } from "./node.service.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { Motion } from "../ballot/motion.types.js";

@Resolver()
export class NodeResolver {
  @guard(signedIn)
  @Query(() => Node, {
    nullable: true,
    description:
      "An object of any type by its id; null if it does not exist or if no other query would show it to the viewer.",
  })
  node(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<object | null> {
    return findNode(context, id);
  }

  @guard(signedIn)
  @Query(() => [Node], {
    nullable: "items",
    description: `The objects with these ids, in the same order, with null where \`node\` returns null. At most ${LIMITS.pageSize}.`,
  })
  nodes(
    @Arg("ids", () => [ID], { description: "Identifiers." }) ids: string[],
    @Ctx() context: Context,
  ): Promise<(object | null)[]> {
    if (ids.length > LIMITS.pageSize) rejectArgument("ids", `this may have at most ${LIMITS.pageSize} ids.`);
    return Promise.all(ids.map((id) => findNode(context, id)));
  }
}

@Resolver(() => DomainError)
export class DomainErrorResolver {
  @FieldResolver(() => ErrorReason, { description: "Why the mutation was refused; more precise than `code`." })
  reason(@Root() error: DomainError): ErrorReason {
    return (error.errorReason ?? error.code) as ErrorReason;
  }

  @FieldResolver(() => [Node], {
    description: "The objects that stand in the way, for example the amendments that must be decided first.",
  })
  async objects(@Root() error: DomainError, @Ctx() context: Context): Promise<object[]> {
    const found = await Promise.all(error.objectIds.slice(0, LIMITS.pageSize).map((id) => findNode(context, id)));
    // A client that knows no motions must not take the ballot on one for a ballot on the text.
    return found
      .filter((object) => object !== null)
      .map((object) => (object instanceof Ballot && object.motionId !== null ? new Motion(object) : object));
  }
}
