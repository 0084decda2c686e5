import { Field, Int } from "type-graphql";
import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";
import { SessionEndReason } from "./session-end.enums.js";

@domainError("The access code is unknown, expired or revoked. The response does not tell which.")
export class AccessCodeRejected extends DomainError {
  override code = "ACCESS_CODE_REJECTED";
  override message = "This access code does not work. Check it letter by letter, or ask the secretariat for a new one.";
}

@domainError("Too many invalid access codes came from this network address. A valid code still works.")
export class TooManyAttempts extends DomainError {
  override code = "TOO_MANY_ATTEMPTS";
  override message = "Too many invalid access codes came from your network. A valid code still works.";
  @Field(() => Int, { description: "Number of seconds after which invalid codes lead to `AccessCodeRejected` again." })
  retryAfterSeconds: number;
  constructor(retryAfterSeconds: number) {
    super();
    this.retryAfterSeconds = retryAfterSeconds;
  }
}

@domainError("The refresh token is unknown or was replaced by a newer one, or its sign-in has ended.")
export class RefreshTokenRejected extends DomainError {
  override code = "REFRESH_TOKEN_REJECTED";
  override message = "This sign-in has ended. Sign in again with your access code.";
  @Field(() => SessionEndReason, {
    nullable: true,
    description: "Why the sign-in has ended; null if the token is unknown, or was only replaced.",
  })
  endReason: SessionEndReason | null;
  constructor(endReason: SessionEndReason | null = null) {
    super();
    this.endReason = endReason;
  }
}
