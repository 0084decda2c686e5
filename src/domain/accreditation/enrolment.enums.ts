import { registerEnumType } from "type-graphql";
import { PROBLEMS } from "./enrolment-problems.rules.js";

export enum EnrolmentAction {
  ADD = "ADD",
  CHANGE_FUNCTION = "CHANGE_FUNCTION",
  CHANGE_CONTACT = "CHANGE_CONTACT",
  UNCHANGED = "UNCHANGED",
  PROBLEM = "PROBLEM",
}
registerEnumType(EnrolmentAction, {
  name: "EnrolmentAction",
  description: "What one line of a list of delegates changes.",
  valuesConfig: {
    ADD: { description: "Adds the person to the delegation." },
    CHANGE_FUNCTION: { description: "Gives a current delegate another function." },
    CHANGE_CONTACT: { description: "Changes only the e-mail address or the language of a current delegate." },
    UNCHANGED: { description: "Changes nothing: the person already has this function in the delegation." },
    PROBLEM: { description: "The line cannot be applied. `field` and `message` explain the problem." },
  },
});

const problems = Object.entries(PROBLEMS);
export const EnrolmentProblem = Object.fromEntries(problems.map(([kind]) => [kind, kind]));
registerEnumType(EnrolmentProblem, {
  name: "EnrolmentProblem",
  description:
    "Why a line of a list of delegates cannot be applied. `{detail}` stands for `EnrolmentRow.problemDetail`.",
  valuesConfig: {
    ...Object.fromEntries(problems.map(([kind, [, description]]) => [kind, { description }])),
    NAME_INVALID: { description: "The name cannot be stored. `{detail}` says why, in English." },
  },
});
