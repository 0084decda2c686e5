import { registerEnumType } from "type-graphql";

export enum PlannedStep {
  IDEAS = "IDEAS",
  PRIORITIES = "PRIORITIES",
  TEXT = "TEXT",
}
registerEnumType(PlannedStep, {
  name: "PlannedStep",
  description: "Where a region is in the plan of a split.",
  valuesConfig: {
    IDEAS: { description: "Delegations post and support ideas. When the time is up, the server opens a ranking." },
    PRIORITIES: { description: "A ranking is open until the time is up, or until all who are present have answered." },
    TEXT: { description: "Delegations write, comment and amend texts. Nothing closes when the time is up." },
  },
});
