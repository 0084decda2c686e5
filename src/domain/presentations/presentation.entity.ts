import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Locale, type Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Participation } from "../conference/participation.entity.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";

export enum PresentationForm {
  KEYNOTE = "KEYNOTE",
  PANEL = "PANEL",
  BRIEFING = "BRIEFING",
  INTERACTIVE = "INTERACTIVE",
  DEMONSTRATION = "DEMONSTRATION",
  TESTIMONIAL = "TESTIMONIAL",
}
registerEnumType(PresentationForm, {
  name: "PresentationForm",
  description: "The form of a presentation.",
  valuesConfig: {
    KEYNOTE: { description: "A speech that opens the meeting or a subject." },
    PANEL: { description: "Several experts speak and discuss with each other." },
    BRIEFING: { description: "A report on the state of a subject." },
    INTERACTIVE: { description: "The participants take part, for example with questions and polls." },
    DEMONSTRATION: { description: "A tool or a method is shown at work." },
    TESTIMONIAL: { description: "A bureau reports its own experience." },
  },
});

@ObjectType({
  implements: Node,
  description:
    "What makes an agenda item a presentation: its form, speakers and slides, the questions from the floor and the polls.",
})
@guard(inherited)
@shareable
@Entity("presentation")
@Unique(["agendaItemId"])
@Unique(["id", "roundTableId"])
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
@Check("presentation_form", "form IN ('KEYNOTE', 'PANEL', 'BRIEFING', 'INTERACTIVE', 'DEMONSTRATION', 'TESTIMONIAL')")
@Check("presentation_version", "version > 0")
export class Presentation {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  agendaItemId!: string;

  @Field(() => PresentationForm, { description: "The form of the presentation." })
  @Column({ type: "text" })
  form!: PresentationForm;

  @Column({ type: "text", nullable: true })
  abstract!: string | null;

  @Column({ type: "jsonb", default: () => "'{}'" })
  abstractTranslations!: Translations;

  @Field(() => Int, {
    description:
      "Grows with each `setPresentation`. Send it as `expectedVersion`, so that you overwrite no change that you have not seen.",
  })
  @Column({ type: "integer", default: 1 })
  version!: number;

  @Field(() => Boolean, {
    description: "Whether participants can ask questions now, because the list of questions is open.",
  })
  @Column({ type: "boolean", default: false })
  isTakingQuestions!: boolean;
}

@ObjectType({
  description:
    "A speaker of a presentation: a participant of the conference, or another person with a name and an office.",
})
@guard(inherited)
@shareable
@Entity("presentation_speaker")
@Unique(["presentationId", "position"])
@Check("presentation_speaker_person", "(participation_id IS NULL) = (name IS NOT NULL)")
export class PresentationSpeaker {
  @Field(() => ID, { description: "Identifier. It changes when the speakers are set again." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Presentation)
  @Column({ type: "uuid" })
  presentationId!: string;

  @Column({ type: "integer" })
  position!: number;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  participationId!: string | null;

  /** Null for a participant, whose name is in the participation. */
  @Column({ type: "text", nullable: true })
  name!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The office of the speaker, such as “Head of NCB Washington”; null if none is given.",
  })
  @Column({ type: "text", nullable: true })
  office!: string | null;
}

@ObjectType({ description: "The slides of a presentation in one language: a PDF file." })
@guard(inherited)
@shareable
@Entity("slides")
@Unique(["presentationId", "locale"])
@Check("slides_locale", "locale IN ('AR', 'EN', 'FR', 'ES')")
export class Slides {
  @Field(() => ID, { description: "Identifier. It changes with each upload." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Presentation)
  @Column({ type: "uuid" })
  presentationId!: string;

  @Field(() => Locale, { description: "The language." })
  @Column({ type: "text" })
  locale!: Locale;

  @Field(() => Int, { description: "The size of the file in bytes." })
  @Column({ type: "integer" })
  size!: number;

  @Field(() => Date, { description: "When the file was uploaded." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  uploadedAt!: Date;

  /** The file. Downloads read it in parts. */
  @Column({ type: "bytea", select: false })
  content!: Buffer;
}
