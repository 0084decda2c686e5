import type { z } from "zod";
import type { ProblemKind } from "./problem.enums.js";
import type { Findings, Path } from "./problem.rules.js";

type Issue = z.core.$ZodIssue;
type RawIssue = z.core.$ZodRawIssue;

const REQUIRED = "This is required.";

/** Names of the types in messages. All numbers in the format are whole numbers. */
const TYPE_NAMES: Record<string, string> = {
  string: "a text",
  number: "a whole number",
  int: "a whole number",
  boolean: "true or false",
  array: "a list",
  object: "an object",
};

/**
 * Returns the message for a zod issue, written for the author of the file. Null keeps the message that the format
 * defines.
 */
export function messageFor(issue: RawIssue): string | null {
  if (issue.input === undefined && issue.code !== "unrecognized_keys") return REQUIRED;
  switch (issue.code) {
    case "invalid_type":
      return `This must be ${TYPE_NAMES[issue.expected] ?? issue.expected}.`;
    case "invalid_value":
      return `This must be ${issue.values
        .map((value) => JSON.stringify(value))
        .join(", ")
        .replace(/, (?=[^,]*$)/, " or ")}.`;
    case "too_small":
      return issue.origin === "array"
        ? `This list is too short. Minimum number of entries: ${issue.minimum}.`
        : `This must be at least ${issue.minimum}.`;
    case "too_big":
      return issue.origin === "array"
        ? `This list is too long. Maximum number of entries: ${issue.maximum}.`
        : `This must be at most ${issue.maximum}.`;
    case "invalid_union":
      return "This value has none of the forms that are allowed here.";
    default:
      return null;
  }
}

/** Reports issues as problems. Returns the paths of invalid values, which the other checks must ignore. */
export function reportIssues(found: Findings, issues: readonly Issue[], at: Path = []): Path[] {
  return issues.flatMap((issue) => {
    const path = [...at, ...issue.path];
    if (issue.code === "unrecognized_keys") {
      for (const key of issue.keys) found.add([...path, key], "Unknown key. Check the spelling.", "UNKNOWN_KEY");
      return [];
    }
    const branch = issue.code === "invalid_union" ? intendedBranch(issue.errors) : undefined;
    if (branch) return reportIssues(found, branch, path);
    found.add(path, issue.message, kindOf(issue));
    if (issue.code === "invalid_union" && issue.discriminator !== undefined) return [path.slice(0, -1)];
    return [path];
  });
}

function kindOf({ code, message }: Issue): ProblemKind {
  if (message === REQUIRED) return "MISSING";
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
