import { Field, Int } from "type-graphql";
import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";
import { type ErrorReason, REASONS } from "../error-reason.enums.js";

@domainError("The joining code does not let anybody ask now. `reason` says why.")
export class JoiningRefused extends DomainError {
  override code = "JOINING_REFUSED";
  override message: string;
  @Field(() => Int, { nullable: true, description: "After how many seconds to try again, if waiting helps." })
  retryAfterSeconds: number | null;
  constructor(
    override readonly errorReason: ErrorReason,
    retryAfterSeconds: number | null = null,
  ) {
    super();
    this.message = REASONS[errorReason];
    this.retryAfterSeconds = retryAfterSeconds;
  }
}
