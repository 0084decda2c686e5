import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";

@domainError(
  "This step needs a second person. The viewer did the first step, or does not hold the office that must do the second.",
)
export class SecondPersonNeeded extends DomainError {
  override code = "SECOND_PERSON_NEEDED";
  constructor(override message: string) {
    super();
  }
}
