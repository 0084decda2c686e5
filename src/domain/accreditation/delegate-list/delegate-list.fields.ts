import { Arg, type ClassType, Ctx, Query, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { returnDomainErrors } from "../../../platform/graphql/mutation.js";
import { guard, signedIn } from "../../../platform/graphql/policy.js";
import { viewerOf } from "../../identity/viewer.policy.js";
import { ReadDelegateListInput } from "./delegate-list.inputs.js";
import { ReadDelegateList } from "./delegate-list.types.js";
import type { DelegateListService } from "./delegate-list.service.js";

@Resolver()
export class DelegateListResolver {
  constructor(private readonly lists: DelegateListService) {}

  @guard(signedIn)
  @Query(() => ReadDelegateList.union as ClassType, {
    description:
      "Reads a list of delegates from a CSV file or an Excel workbook with headings, countries and functions in Arabic, English, French or Spanish. What is not certain is returned as a question. When all are answered, send `people` to `enrolDelegates`. Only the secretariat may do this.",
  })
  readDelegateList(
    @Arg("input", () => ReadDelegateListInput, { description: "The list, and the answers to earlier questions." })
    input: ReadDelegateListInput,
    @Ctx() context: Context,
  ): Promise<object> {
    return returnDomainErrors(async () =>
      ReadDelegateList.success({ list: await this.lists.read(viewerOf(context), input) }),
    );
  }
}
