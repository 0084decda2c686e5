import type { FacilitatorBallotQuery, FacilitatorTextQuery } from "../../api/generated/types.js";

export type Ballot = NonNullable<FacilitatorBallotQuery["ballot"]>;
export type TextDetails = NonNullable<FacilitatorTextQuery["recommendation"]>;
export type Amendment = TextDetails["amendments"][number];

export type OtherStep = readonly [isPossible: boolean, label: string, run: () => unknown];
