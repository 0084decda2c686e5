import { registerEnumType } from "type-graphql";

export enum Stance {
  SUPPORT = "SUPPORT",
  OPPOSE = "OPPOSE",
}
registerEnumType(Stance, {
  name: "Stance",
  description: "What a delegation says about an open amendment. It is no vote.",
  valuesConfig: {
    SUPPORT: { description: "It supports the amendment." },
    OPPOSE: { description: "It opposes the amendment, which then needs a ballot." },
  },
});
