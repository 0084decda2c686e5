import { Args, Ctx, Query, Resolver } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { InvalidInput } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, NEW_SECRET, notRepeatable } from "../../platform/graphql/mutation.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { currentViewer, type Viewer, viewerOf } from "../identity/viewer.policy.js";
import { ContinueAsSecretariatInput } from "./administration.inputs.js";
import { type AdministrationService, summariesFor } from "./administration.service.js";
import { ConferenceSummary } from "./administration.types.js";

const ConferenceSummaryConnection = connectionOf(ConferenceSummary, "ConferenceSummary");

const ContinueAsSecretariat = mutationResult(
  "continueAsSecretariat",
  "The viewer can sign in as the secretariat.",
  {
    accessCode: [String, "A code for `signIn`. It works once, within five minutes."],
  },
  [InvalidInput],
);

/** The conferences of a server, for its administrators. */
@Resolver()
export class AdministrationResolver {
  constructor(private readonly administration: AdministrationService) {}

  @guard(signedIn)
  @Query(() => ConferenceSummaryConnection, {
    nullable: true,
    description:
      "All conferences on the server, the latest first day first. Only for administrators of the server; null for others.",
  })
  async conferenceSummaries(
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<ConferenceSummary> | null> {
    const viewer = viewerOf(context);
    if (!viewer.isAdmin) return null;
    return loadPage(context, args, {
      name: "Query.conferenceSummaries",
      from: "conference item",
      parameters: [],
      orderBy: "item.starts_on - date '0001-01-01'",
      isDescending: true,
      byId: summariesFor(viewer),
    });
  }

  @notRepeatable(NEW_SECRET)
  @mutation(
    ContinueAsSecretariat,
    "Lets the administrator who imported a conference sign in as its secretariat. This uses the access code that the import issued, and is possible until that code expires or the secretariat replaces it. The audit trail records it.",
  )
  async continueAsSecretariat(
    @input(ContinueAsSecretariatInput) { conferenceId, starterSecret }: ContinueAsSecretariatInput,
    @currentViewer viewer: Viewer,
  ) {
    const accessCode = await this.administration.continueAsSecretariat(viewer, conferenceId, starterSecret);
    return ContinueAsSecretariat.success({ accessCode });
  }
}
