import { Field, Int, ObjectType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Day } from "../../platform/graphql/scalars.js";
import { ConferenceState } from "../conference/conference.entity.js";
import { ReadingNote } from "../recommendation/reading/reading.types.js";
import type { ConferenceFile } from "./file/conference-file.rules.js";
import { ImportWarningKind } from "./file/import-warning.enums.js";
import { agendaItemsOf, importWarnings, recommendationsOf, type Warning } from "./file/import-warnings.rules.js";

@ObjectType({ description: "One name in a pasted list of countries." })
@guard(inherited)
export class ListedCountry {
  @Field(() => String, { description: "The name or code as it stands in the list, without its numbering." })
  text!: string;
  @Field(() => [String], {
    description: "ISO 3166-1 alpha-2 codes of the countries that it can mean; empty if unknown.",
  })
  countryCodes!: readonly string[];
  @Field(() => Boolean, { description: "Whether it certainly means one country. If not, ask the user." })
  isClear!: boolean;
  @Field(() => String, {
    nullable: true,
    description:
      "The region under whose heading it stands: one of `regionNames`, or else as the list first spells it. Null without a heading.",
  })
  regionName?: string | null;
  @Field(() => String, {
    nullable: true,
    description: "The code of that region, if it is one of the `suggestedRegions` in any language; otherwise null.",
  })
  suggestedRegionCode?: string | null;
}

@ObjectType({ description: "Something in a valid conference file that probably needs attention." })
@guard(inherited)
class ImportWarning implements Warning {
  @Field(() => ImportWarningKind, { description: "What the warning concerns." })
  kind!: ImportWarningKind;
  @Field(() => String, { description: "Where it is in the file, as an RFC 6901 pointer." })
  path!: string;
  @Field(() => [String], {
    description:
      "The title of the round table or text, the refs of the delegations, or the former and the new title of the series.",
  })
  subjects!: readonly string[];
  @Field(() => String, { description: "The warning as an English sentence." })
  message!: string;
  @Field(() => [ReadingNote], {
    nullable: true,
    description:
      "For TEXT_UNCLEAR, the first three places to check. Null for other kinds, and if the text becomes one paragraph because its languages have different numbers of paragraphs or too many.",
  })
  notes?: readonly ReadingNote[];
  @Field(() => Int, { nullable: true, description: "The number of all places to check; null if `notes` is." })
  noteCount?: number;
}

interface Existing {
  readonly series: boolean;
  readonly edition: boolean;
  /** The title of the series, if the file changes it. */
  readonly formerTitle: string | null;
}

@ObjectType({ description: "A summary of the conference that an import would create." })
@guard(inherited)
export class ConferencePreview {
  @Field(() => String, { description: "Code of the series, for example HNCB." })
  seriesCode: string;
  @Field(() => String, { description: "Title of the series in the file." })
  seriesTitle: string;
  @Field(() => Boolean, { description: "Whether the series already exists. If not, the import creates it." })
  seriesExists: boolean;
  @Field(() => Boolean, {
    description:
      "Whether the series already has a conference with this number. If so, an import returns EditionExists.",
  })
  editionExists: boolean;
  @Field(() => Int, { description: "Number of the conference in its series." })
  number: number;
  @Field(() => String, { description: "Title of the conference." })
  title: string;
  @Field(() => String, { description: "City where the conference takes place." })
  city: string;
  @Field(() => Day, { description: "First day." })
  startsOn: string;
  @Field(() => Day, { description: "Last day." })
  endsOn: string;
  @Field(() => String, { description: "IANA time zone, for example Europe/Paris." })
  timeZone: string;
  @Field(() => [Locale], { description: "Languages in which the texts of the conference are distributed." })
  workingLanguages: Locale[];
  @Field(() => ConferenceState, { description: "State of the conference after the import." })
  state: ConferenceState;
  @Field(() => Int, { description: "Number of delegations." })
  delegationCount: number;
  @Field(() => Int, { description: "Number of delegates and staff." })
  personCount: number;
  @Field(() => Int, { description: "Number of round tables, including the plenary, panels and drafting groups." })
  roundTableCount: number;
  @Field(() => Int, { description: "Number of agenda items of all round tables." })
  agendaItemCount: number;
  @Field(() => Int, { description: "Number of recommendations on all agendas." })
  recommendationCount: number;
  @Field(() => [String], {
    description: "Things that the file may omit but that will probably be needed later, as English sentences.",
  })
  warnings: string[];
  @Field(() => [ImportWarning], { description: "The same warnings, each with its kind and its place in the file." })
  warningDetails: Warning[];

  constructor(file: ConferenceFile, existing: Existing) {
    this.seriesCode = file.series.code;
    this.seriesTitle = file.series.title;
    this.seriesExists = existing.series;
    this.editionExists = existing.edition;
    const { number, title, city, startsOn, endsOn, timeZone, workingLanguages } = file.conference;
    this.number = number;
    this.title = title;
    this.city = city;
    this.startsOn = startsOn;
    this.endsOn = endsOn;
    this.timeZone = timeZone;
    this.workingLanguages = workingLanguages.map((tag) => Locale[tag.toUpperCase() as Uppercase<typeof tag>]);
    this.state = ConferenceState[file.state];
    this.delegationCount = file.delegations.length;
    this.personCount = file.delegations.reduce((sum, { delegates }) => sum + delegates.length, file.staff.length);
    this.roundTableCount = file.roundTables.length;
    this.agendaItemCount = agendaItemsOf(file).length;
    this.recommendationCount = recommendationsOf(file).length;
    this.warningDetails = importWarnings(file, existing.formerTitle);
    this.warnings = this.warningDetails.map(({ message }) => message);
  }
}
