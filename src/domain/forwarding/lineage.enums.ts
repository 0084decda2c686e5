import { registerEnumType } from "type-graphql";

export enum LineageRelation {
  FORWARDED = "FORWARDED",
  MERGED = "MERGED",
}
registerEnumType(LineageRelation, {
  name: "LineageRelation",
  description: "How a recommendation was created from another one.",
  valuesConfig: {
    FORWARDED: {
      description: "The other recommendation was adopted and forwarded to the plenary. This one is the copy there.",
    },
    MERGED: { description: "The plenary merged several recommendations into one." },
  },
});
