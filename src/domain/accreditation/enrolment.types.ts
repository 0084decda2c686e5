import { Ctx, Field, InputType, Int, ObjectType } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegateById, delegationById } from "../conference/delegations/delegation.loaders.js";
import type { ProblemKind } from "./enrolment-problems.rules.js";
import type { PlannedRow } from "./enrolment-rows.rules.js";
import { EnrolmentAction, EnrolmentProblem, EnrolmentWarning } from "./enrolment.enums.js";
import { replacedName } from "./external-ids.rules.js";

@InputType({ description: "One line of a list of delegates." })
export class DelegateRowInput {
  @Field(() => Int, {
    nullable: true,
    description: "The number of the line in your file, for messages. By default the position in `rows`, from 1.",
  })
  line?: number | null;

  @Field(() => String, { nullable: true, description: "The sheet of the line, for messages." })
  sheet?: string | null;

  @Field(() => String, {
    description:
      "The delegation: an ISO 3166-1 code of two or three letters, a name of the country in Arabic, English, French or Spanish, or the name of an observer organisation.",
  })
  country!: string;

  @Field(() => String, {
    description:
      "The person's name, up to 200 characters. A delegate of the delegation with the same name is treated as the same person. Case and extra spaces are ignored. So are invisible characters and the kind of apostrophe, unless another line means that delegate.",
  })
  name!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The person's id in your system, up to 255 characters and unique in the conference. Capitals matter. A known id decides who is meant, and `name` then corrects the name. A new id goes to the delegate with this name who has none, or else to a new person.",
  })
  externalId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "True: the name is right as it is written. Otherwise a placeholder such as TBC is a problem, and so is a new name that differs from another only in accents or punctuation.",
  })
  isNameConfirmed?: boolean | null;

  @Field(() => DelegateFunction, { description: "The function in the delegation." })
  function!: DelegateFunction;

  @Field(() => String, {
    nullable: true,
    description:
      "The person's own e-mail address. An empty text removes it; without a value it stays. API tokens cannot send this or `language`.",
  })
  email?: string | null;

  @Field(() => Locale, {
    nullable: true,
    description: "The language of mails, for a person with an address. Without a value it stays.",
  })
  language?: Locale | null;
}

@ObjectType({ description: "The e-mail address and language that a person had before a list changed them." })
@guard(inherited)
export class PreviousContact {
  @Field(() => String, { nullable: true, description: "The address; null if the person had none." })
  email!: string | null;

  @Field(() => Locale, { nullable: true, description: "The language of mails; null if none was chosen." })
  language!: Locale | null;
}

@ObjectType({ description: "One line of a list of delegates and what it changes." })
@guard(inherited)
export class EnrolmentRow {
  @Field(() => Int, { description: "Number of the line: `line` of the input, or the position in the list, from 1." })
  number: number;

  @Field(() => EnrolmentAction, { description: "What the line changes." })
  action: EnrolmentAction;

  @Field(() => DelegateFunction, {
    nullable: true,
    description: "The person's previous function; null if the person was not in the delegation.",
  })
  before: DelegateFunction | null;

  @Field(() => String, {
    nullable: true,
    description: "The person's previous name; null unless the line corrects it.",
  })
  nameBefore: string | null;

  @Field(() => PreviousContact, {
    nullable: true,
    description: "The person's previous address and language; null if the line changes neither.",
  })
  contactBefore: PreviousContact | null;

  @Field(() => String, {
    nullable: true,
    description: "The field of the line that has the problem; null if there is none.",
  })
  field: string | null;

  @Field(() => String, {
    nullable: true,
    description: "What is wrong and how to correct it (English); null if there is no problem.",
  })
  message: string | null;

  @Field(() => EnrolmentProblem, {
    nullable: true,
    description: "The kind of problem, for messages in other languages.",
  })
  problem: ProblemKind | null;

  @Field(() => String, {
    nullable: true,
    description: "The other line, the person or the limit that the problem names.",
  })
  problemDetail: string | null;

  @Field(() => Boolean, { description: "Whether `isNameConfirmed` would overrule the problem of this line." })
  mayConfirmName: boolean;

  @Field(() => EnrolmentWarning, {
    nullable: true,
    description: "What is doubtful about a valid line; null if nothing is. It does not prevent the enrolment.",
  })
  warning: EnrolmentWarning | null;

  private readonly delegationId: string | null;
  /** `delegateId`: the delegate's id if the line has just added the person. */
  constructor(
    planned: PlannedRow,
    private readonly delegateId: string | null = planned.member?.delegateId ?? null,
  ) {
    this.number = planned.number;
    this.action = EnrolmentAction[planned.action];
    this.before = planned.member && DelegateFunction[planned.member.function as DelegateFunction];
    this.nameBefore = planned.problem ? null : replacedName(planned);
    const contact = planned.problem ? undefined : planned.contact?.before;
    this.contactBefore = contact ? { email: contact.address, language: contact.language } : null;
    this.problem = planned.problem?.kind ?? null;
    this.problemDetail = planned.problem?.detail ?? null;
    this.mayConfirmName = planned.problem?.mayConfirmName ?? false;
    this.warning = !planned.problem && planned.former?.isAnonymised ? EnrolmentWarning.PERSON_ANONYMISED : null;
    this.field = planned.problem?.field ?? null;
    this.message = planned.problem?.message ?? null;
    this.delegationId = planned.delegation?.id ?? null;
  }

  @Field(() => Delegation, {
    nullable: true,
    description: "The delegation; null if the conference has no delegation of this country.",
  })
  delegation(@Ctx() context: Context): Promise<Delegation | null> | null {
    return this.delegationId === null ? null : context.load(delegationById, this.delegationId);
  }

  @Field(() => Delegate, {
    nullable: true,
    description: "The delegate in the current state; null if the person is not in the delegation.",
  })
  delegate(@Ctx() context: Context): Promise<Delegate | null> | null {
    return this.delegateId === null ? null : context.load(delegateById, this.delegateId);
  }
}
