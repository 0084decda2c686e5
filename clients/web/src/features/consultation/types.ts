import type {
  ConsultationDeskQuery,
  ConsultationPageQuery,
  ConsultationReviewQuery,
} from "../../api/generated/types.js";
import type { Titles } from "../planning/titles.js";

/** A consultation on the page of a delegation. */
export type Consultation = NonNullable<ConsultationPageQuery["conference"]>["consultations"][number];
export type Question = Consultation["questions"][number];
/** The answer to one question. */
export type Part = NonNullable<Consultation["myAnswer"]>["parts"][number];

/** The conference with its consultations on the secretariat page. */
export type DeskConference = NonNullable<ConsultationDeskQuery["conference"]>;
/** A closed consultation with the submitted answers. */
export type ReviewedConsultation = Extract<ConsultationReviewQuery["node"], { __typename: "Consultation" }>;

/** A theme that the secretariat is writing, with the bureaus that mentioned it. */
export interface ThemeValues {
  readonly titles: Titles;
  readonly delegationIds: readonly string[];
}
