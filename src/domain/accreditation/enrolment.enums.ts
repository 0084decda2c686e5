import { registerEnumType } from "type-graphql";
import { PROBLEMS } from "./enrolment-problems.rules.js";

export enum EnrolmentAction {
  ADD = "ADD",
  CHANGE_FUNCTION = "CHANGE_FUNCTION",
  CHANGE_CONTACT = "CHANGE_CONTACT",
  CHANGE_NAME = "CHANGE_NAME",
  SET_EXTERNAL_ID = "SET_EXTERNAL_ID",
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
    CHANGE_NAME: {
      description: "Corrects the name of a current delegate, who keeps the function. Only for lines with `externalId`.",
    },
    SET_EXTERNAL_ID: { description: "Gives a current delegate an external id. Name and function stay." },
    UNCHANGED: { description: "Changes nothing: the person already has this function in the delegation." },
    PROBLEM: { description: "The line cannot be applied. `field` and `message` explain the problem." },
  },
});

export enum EnrolmentWarning {
  PERSON_ANONYMISED = "PERSON_ANONYMISED",
}
registerEnumType(EnrolmentWarning, {
  name: "EnrolmentWarning",
  description: "Why a valid line of a list of delegates is probably a mistake.",
  valuesConfig: {
    PERSON_ANONYMISED: {
      description:
        "The line brings back a person who was anonymised, and who can have no name and cannot sign in. Remove the line.",
    },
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
    EXTERNAL_ID_INVALID: { description: "The external id cannot be stored. `{detail}` says why, in English." },
  },
});
