import { Field, Int, InterfaceType, ObjectType } from "type-graphql";
import { guard, inherited } from "./policy.js";
import { LocalizedMessage } from "./localized-message.js";

/** The fields of every domain error. With them, clients can also display errors that were added later. */
@InterfaceType({
  description: "An expected error of a mutation, returned in its result union. The mutation changed nothing.",
})
export abstract class DomainError {
  @Field(() => String, { description: "Stable code to switch on, for example BALLOT_CLOSED." })
  code!: string;

  @Field(() => String, { description: "What happened and what to do now, as an English text for people." })
  message!: string;

  /** A value of the enum `ErrorReason`. Without it, the reason is the code. */
  readonly errorReason?: string;

  /** The ids of the objects that stand in the way; set by `refuse()`. */
  readonly objectIds: readonly string[] = [];
}

/** Declares a class as a domain error in the schema. */
export function domainError(description: string): ClassDecorator {
  return (target) => {
    ObjectType({ implements: DomainError, description })(target);
    guard(inherited)(target);
  };
}

/** Declares a class as the success type of a mutation. `name`: its name in the schema, by default that of the class. */
export function successType(description: string, name?: string): ClassDecorator {
  return (target) => {
    ObjectType(name ?? target.name, { description })(target);
    guard(inherited)(target);
  };
}

@domainError("An object in the input does not exist, or the viewer may not see it. The two cases look the same.")
export class NotFound extends DomainError {
  override code = "NOT_FOUND";
  override message = "You can access nothing with this id. Check the id and the account you are signed in with.";
}

/** The answer to a repeated request whose first result is gone. The ids of the input are not at fault. */
export function resultGone(): NotFound {
  const message =
    "This request succeeded earlier, and was not executed again. Its result has since been removed, or you may no longer see it.";
  return Object.assign(new NotFound(), { message });
}

@domainError("The viewer can see the object, but may not perform this mutation.")
export class NotEntitled extends DomainError {
  override code = "NOT_ENTITLED";
  constructor(
    override readonly errorReason: string,
    override message: string,
  ) {
    super();
  }
}

@domainError("A value of the input is not valid.")
export class InvalidInput extends DomainError {
  override code = "INVALID_INPUT";
  @Field(() => String, { description: "The input field with the invalid value." })
  field: string;
  @Field(() => Int, { nullable: true, description: "The most characters that are allowed, if a text has more." })
  characterLimit: number | null;
  @Field(() => Int, { nullable: true, description: "The most paragraphs that are allowed, if a text has more." })
  paragraphLimit: number | null;
  @Field(() => String, { nullable: true, description: "The character that a text must not contain, such as U+0007." })
  character: string | null;
  @Field(() => Int, { nullable: true, description: "The line of `character` in the text, starting at 1." })
  line: number | null;
  @Field(() => Int, { nullable: true, description: "The place of `character` in its line, starting at 1." })
  column: number | null;
  @Field(() => LocalizedMessage, {
    nullable: true,
    description:
      "What is wrong, in all working languages. Set if a rule, a code or a name fails a check that it would also fail in a conference file.",
  })
  localizedMessage: LocalizedMessage | null = null;
  constructor(
    override readonly errorReason: string,
    field: string,
    override message: string,
    details: Partial<Pick<InvalidInput, "characterLimit" | "paragraphLimit" | "character" | "line" | "column">> = {},
  ) {
    super();
    this.field = field;
    this.characterLimit = details.characterLimit ?? null;
    this.paragraphLimit = details.paragraphLimit ?? null;
    this.character = details.character ?? null;
    this.line = details.line ?? null;
    this.column = details.column ?? null;
  }
}

@domainError("The current state of the object does not allow this mutation.")
export class InvalidState extends DomainError {
  override code = "INVALID_STATE";
  @Field(() => String, { description: "The current state of the object." })
  state: string;
  constructor(
    override readonly errorReason: string,
    state: string,
    override message: string,
  ) {
    super();
    this.state = state;
  }
}

@domainError("The object was changed since the client loaded it. Load it again before sending the change again.")
export class StaleVersion extends DomainError {
  override code = "STALE_VERSION";
  override message = "This was changed in the meantime. Load the current version, then send your change again.";
  @Field(() => Int, { description: "The number of the current version." })
  currentVersion: number;
  constructor(currentVersion: number) {
    super();
    this.currentVersion = currentVersion;
  }
}

@domainError("The idempotencyKey was already used with different input. Use a new one for each new action.")
export class IdempotencyConflict extends DomainError {
  override code = "IDEMPOTENCY_CONFLICT";
  override message = "This idempotencyKey was already used with different input. Use a new one for each new action.";
}
