import { registerEnumType } from "type-graphql";

export enum CallReason {
  HELP = "HELP",
  OFFER_TO_LEAD = "OFFER_TO_LEAD",
}
registerEnumType(CallReason, {
  name: "CallReason",
  description: "Why a delegation calls the chair during a split.",
  valuesConfig: {
    HELP: { description: "The region needs the chair." },
    OFFER_TO_LEAD: { description: "The person offers to lead the region. Accept it with `appoint`, as VICE_CHAIR." },
  },
});
