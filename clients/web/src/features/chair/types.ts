import type {
  FacilitatorBallotQuery,
  FacilitatorRoundTableQuery,
  FacilitatorTextQuery,
} from "../../api/generated/types.js";

export type RoundTable = NonNullable<FacilitatorRoundTableQuery["roundTable"]>;
export type Item = RoundTable["agendaItems"][number];
export type Text = Item["recommendations"][number];
export type Seat = RoundTable["seats"][number];
export type Ballot = NonNullable<FacilitatorBallotQuery["ballot"]>;
export type TextDetails = NonNullable<FacilitatorTextQuery["recommendation"]>;
export type Amendment = TextDetails["amendments"][number];
