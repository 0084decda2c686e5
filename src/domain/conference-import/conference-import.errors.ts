import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";
import { ConferenceFileProblemKind, type ProblemKind } from "../conference/checks/problem.enums.js";
import type { Problem } from "../conference/checks/problem.rules.js";
import { LocalizedMessage } from "../../platform/graphql/localized-message.js";

@ObjectType({ description: "A problem in a conference file." })
@guard(inherited)
export class ConferenceFileProblem {
  @Field(() => String, {
    description:
      "Where the problem is, as a JSON pointer (RFC 6901), for example /delegations/3/country. An empty string means the whole file.",
  })
  path: string;

  @Field(() => String, { description: "What is wrong, as an English sentence." })
  message: string;

  @Field(() => LocalizedMessage, { description: "What is wrong, with the same details in all working languages." })
  localizedMessage: LocalizedMessage;

  @Field(() => ConferenceFileProblemKind, {
    description: "What is wrong, for programs.",
  })
  kind: ProblemKind;

  constructor({ pointer, sentence, kind }: Problem) {
    this.kind = kind;
    this.path = pointer;
    this.message = sentence.en;
    this.localizedMessage = sentence;
  }
}

@domainError("The text is not a valid conference file. `problems` lists all problems, at most 200.")
export class ConferenceFileRejected extends DomainError {
  override code = "CONFERENCE_FILE_REJECTED";
  override message: string;

  @Field(() => [ConferenceFileProblem], { description: "The problems of the file." })
  problems: ConferenceFileProblem[];

  constructor(problems: readonly Problem[]) {
    super();
    this.problems = problems.map((one) => new ConferenceFileProblem(one));
    const count = problems.length === 1 ? "1 problem" : `${problems.length} problems`;
    this.message = `The conference file has ${count}. Nothing was loaded.`;
  }
}

@domainError("The series already has a conference with this number. An import never replaces an existing conference.")
export class EditionExists extends DomainError {
  override code = "EDITION_EXISTS";
  override message: string;

  @Field(() => String, { description: "The code of the series." })
  series: string;

  @Field(() => Int, { description: "The number of the conference in the series." })
  number: number;

  constructor(series: string, number: number) {
    super();
    this.series = series;
    this.number = number;
    this.message = `The series ${series} already has a conference number ${number}. Nothing was loaded. If the file describes another conference, change conference.number.`;
  }
}
