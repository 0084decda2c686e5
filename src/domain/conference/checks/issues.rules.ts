import type { z } from "zod";
import type { ProblemKind } from "./problem.enums.js";
import type { Findings, Path } from "./problem.rules.js";
import { VALUE, FORM } from "./value-sentences.rules.js";
import { oneOf, type Sentence } from "../../../platform/kernel/sentence.js";

type Issue = z.core.$ZodIssue;
type RawIssue = z.core.$ZodRawIssue;

/** Names of the types in messages. All numbers in the format are whole numbers. */
const TYPE_NAMES: Readonly<Record<string, Sentence>> = {
  string: FORM.text,
  number: FORM.wholeNumber,
  int: FORM.wholeNumber,
  boolean: FORM.boolean,
  array: FORM.list,
  object: FORM.object,
};

/** Returns a sentence as the message of a zod issue, which can only be a string. `sentenceOf()` reads it back. */
export function issueMessage(sentence: Sentence): string {
  return JSON.stringify(sentence);
}

/** Returns the sentence of an issue. Where zod has written the message itself, the other languages get a general one. */
export function sentenceOf({ message }: Pick<Issue, "message">): Sentence {
  return message.startsWith("{") ? (JSON.parse(message) as Sentence) : { ...VALUE.noForm, en: message };
}

/**
 * Returns the message for a zod issue, written for the author of the file. Null keeps the message that the format
 * defines.
 */
export function messageFor(issue: RawIssue): string | null {
  const sentence = sentenceFor(issue);
  return sentence && issueMessage(sentence);
}

function sentenceFor(issue: RawIssue): Sentence | null {
  if (issue.input === undefined && issue.code !== "unrecognized_keys") return VALUE.required;
  switch (issue.code) {
    case "invalid_type":
      return VALUE.mustBe({ what: TYPE_NAMES[issue.expected] ?? issue.expected });
    case "invalid_value":
      return VALUE.mustBe({ what: oneOf(issue.values.map((value) => JSON.stringify(value))) });
    case "too_small":
      return (issue.origin === "array" ? VALUE.listTooShort : VALUE.tooSmall)({ minimum: Number(issue.minimum) });
    case "too_big":
      return (issue.origin === "array" ? VALUE.listTooLong : VALUE.tooBig)({ maximum: Number(issue.maximum) });
    case "invalid_union":
      return VALUE.noForm;
    default:
      return null;
  }
}

/** Reports issues as problems. Returns the paths of invalid values, which the other checks must ignore. */
export function reportIssues(found: Findings, issues: readonly Issue[], at: Path = []): Path[] {
  return issues.flatMap((issue) => {
    const path = [...at, ...issue.path];
    if (issue.code === "unrecognized_keys") {
      for (const key of issue.keys) found.add([...path, key], VALUE.unknownKey, "UNKNOWN_KEY");
      return [];
    }
    const branch = issue.code === "invalid_union" ? intendedBranch(issue.errors) : undefined;
    if (branch) return reportIssues(found, branch, path);
    found.add(path, sentenceOf(issue), kindOf(issue));
    if (issue.code === "invalid_union" && issue.discriminator !== undefined) return [path.slice(0, -1)];
    return [path];
  });
}

function kindOf({ code, message }: Issue): ProblemKind {
  if (message === issueMessage(VALUE.required)) return "MISSING";
  return code === "too_small" || code === "too_big" ? "OUT_OF_RANGE" : "INVALID";
}

/**
 * Returns the issues of the union alternative that the author probably meant: the one for which only parts of the
 * value are wrong.
 */
function intendedBranch(branches: readonly (readonly Issue[])[]): readonly Issue[] | undefined {
  const isWrongType = (issue: Issue) =>
    issue.path.length === 0 && (issue.code === "invalid_type" || issue.code === "invalid_value");
  return branches.find((branch) => branch.length > 0 && !branch.some(isWrongType));
}
