import { Field, FieldResolver, Int, ObjectType, registerEnumType, Resolver, Root } from "type-graphql";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { LIST_PROBLEMS, type ListProblem } from "./list-problem.rules.js";

const entries = Object.entries(LIST_PROBLEMS);
const DelegateListProblemKind = Object.fromEntries(entries.map(([name]) => [name, name]));
registerEnumType(DelegateListProblemKind, {
  name: "DelegateListProblemKind",
  description: "Why a file contains no list of delegates that can be read.",
  valuesConfig: Object.fromEntries(entries.map(([name, description]) => [name, { description }])),
});

@ObjectType({
  description: "What is wrong with a whole list of delegates, so that a client can say it in any language.",
})
@guard(inherited)
class DelegateListProblem {
  @Field(() => DelegateListProblemKind, { description: "What is wrong." })
  kind!: ListProblem["kind"];

  @Field(() => [Int], { description: "The lines, columns or limits that the kind names." })
  numbers!: readonly number[];

  @Field(() => String, { nullable: true, description: "The sheet concerned; null if there is only one." })
  sheet!: string | null;
}

@Resolver(() => InvalidInput)
export class ListProblemResolver {
  @FieldResolver(() => DelegateListProblem, {
    nullable: true,
    description: "Set if `readDelegateList` could open the file, but found no list in it.",
  })
  listProblem(@Root() error: InvalidInput & { readonly problem?: ListProblem }): DelegateListProblem | null {
    return error.problem ?? null;
  }
}
