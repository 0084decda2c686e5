import type {
  ConsultationDeskQuery,
  ConsultationPageQuery,
  ConsultationReviewQuery,
} from "../../api/generated/types.js";
import type { Titles } from "../planning/titles.js";

type PageConference = NonNullable<ConsultationPageQuery["conference"]>;
/** The user's place in a delegation. */
export type OwnDelegate = NonNullable<NonNullable<PageConference["myParticipation"]>["delegate"]>;
/** A consultation on the page of a delegation. */
export type Consultation = PageConference["consultations"][number];
export type Question = Consultation["questions"][number];
/** The answer to one question. */
export type Part = NonNullable<Consultation["myAnswer"]>["parts"][number];
export type Figures = NonNullable<Consultation["results"]>;
/** How many delegations chose an option or mentioned a theme. */
export type Tally = Figures["themes"][number]["mentions"];

/** The conference with its consultations on the secretariat page. */
export type DeskConference = NonNullable<ConsultationDeskQuery["conference"]>;
export type DeskConsultation = DeskConference["consultations"][number];
/** A closed consultation with the submitted answers. */
export type ReviewedConsultation = Extract<ConsultationReviewQuery["node"], { __typename: "Consultation" }>;

/** A theme that the secretariat is writing, with the delegations that mentioned it. */
export interface ThemeValues {
  readonly titles: Titles;
  readonly delegationIds: readonly string[];
}
