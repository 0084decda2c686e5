import { FORMAT } from "../../../domain/conference-import/file/format.rules.js";
import { addDays, dayOf } from "../../../domain/conference/clock-times.rules.js";
import { SUGGESTED_REGIONS } from "../../../domain/conference/regions/suggested-regions.rules.js";

export type DemoLanguage = "ar" | "en" | "fr" | "es";
type Words = Readonly<Record<DemoLanguage, string>>;

/** The parts of data/demo/live-meeting.json that become a conference file. The simulated delegations read the rest. */
export interface LiveDemoTexts {
  readonly title: Words;
  readonly theme: Words;
  readonly organisation: Words;
  readonly names: Readonly<Record<"head" | "chair" | "facilitator" | "translator" | "secretariat", Words>>;
  readonly plenary: Words;
  /** ISO 3166-1 codes, divided by spaces. */
  readonly countries: string;
  readonly bilateralMeetings: Words;
  readonly earlierText: { readonly title: Words; readonly text: Words };
  readonly subject: Words;
  /** What the regions say. */
  readonly parts: readonly object[];
}

export interface LiveDemoSources {
  readonly texts: LiveDemoTexts;
  /** The language of what a conference has in only one, such as its title. */
  readonly language: DemoLanguage;
  readonly now: Date;
}

export const LIVE_DEMO_SERIES = "DEMO";
const HOUR = 3_600_000;
const BILATERAL_TABLES = 12;
const TIME_ZONE = "Europe/Paris";
const LANGUAGES: readonly DemoLanguage[] = ["ar", "en", "fr", "es"];

/** Returns the conference file of an edition that meets now. It has only a plenary: the first split creates the regions. */
export function presentEdition(sources: LiveDemoSources, number: number): object {
  const { texts, now } = sources;
  const agenda = [{ ...titled(texts.subject), kind: "DECISION", minutes: 45 }];
  const hours = (from: number, until: number): object => ({
    startsAt: hoursAfter(now, from),
    endsAt: hoursAfter(now, until),
  });
  return {
    ...edition(sources, number, -1),
    state: "IN_SESSION",
    roundTables: [plenary(texts, agenda)],
    sittings: [
      { roundTable: "plenary", interpretation: LANGUAGES, ...hours(-1, 3) },
      ...[3, 3.5].map((start) => ({
        ...titled(texts.bilateralMeetings),
        bilateralTables: BILATERAL_TABLES,
        ...hours(start, start + 0.5),
      })),
    ],
  };
}

/** Returns the conference file of the first edition, a year ago. Later editions follow up its conclusion. */
export function firstEdition(sources: LiveDemoSources): object {
  const { title, text } = sources.texts.earlierText;
  const recommendation = { ...titled(title), texts: text, proposedBy: "ke", state: "ADOPTED" };
  const agenda = [{ ...titled(title), kind: "DECISION", recommendations: [recommendation] }];
  const common = edition(sources, 1, -365);
  return { ...common, state: "CLOSED", staff: common.staff.slice(0, 1), roundTables: [plenary(sources.texts, agenda)] };
}

/** What all editions have in common. `firstDay` counts from today. */
function edition(
  { texts, language, now }: LiveDemoSources,
  number: number,
  firstDay: number,
): Record<string, unknown> & { readonly staff: readonly object[] } {
  const day = (after: number): string => addDays(dayOf(now, TIME_ZONE), firstDay + after);
  const countries = new Intl.DisplayNames(language, { type: "region" });
  const named = (role: Words, of: string | undefined): string => `${role[language]} (${of})`;
  return {
    format: FORMAT,
    series: { code: LIVE_DEMO_SERIES, title: texts.title.en },
    conference: {
      number,
      title: texts.title[language],
      theme: texts.theme[language],
      organisation: texts.organisation,
      city: "Lyon",
      startsOn: day(0),
      endsOn: day(3),
      timeZone: TIME_ZONE,
      workingLanguages: LANGUAGES,
    },
    regions: [],
    delegations: texts.countries.split(" ").map((country) => {
      const ref = country.toLowerCase();
      const head = { ref: `head-${ref}`, name: named(texts.names.head, countries.of(country)), function: "HEAD" };
      return { ref, country, credentials: "ACCEPTED", delegates: [head] };
    }),
    staff: [
      { ref: "secretariat", name: texts.names.secretariat[language], roles: [{ role: "SECRETARIAT" }] },
      {
        ref: "facilitator-plenary",
        name: texts.names.chair[language],
        roles: [{ role: "SECRETARIAT" }, atPlenary("FACILITATOR")],
      },
      { ref: "translator-plenary", name: texts.names.translator[language], roles: [atPlenary("TRANSLATOR")] },
      // The split takes the translators along. A facilitator is appointed to the region only when a visitor plays them.
      ...SUGGESTED_REGIONS.flatMap(({ code, names }) =>
        (["facilitator", "translator"] as const).map((role) => ({
          ref: `${role}-${code.toLowerCase().replaceAll("_", "-")}`,
          name: named(texts.names[role], names[language]),
          roles: [atPlenary(role === "translator" ? "TRANSLATOR" : "VICE_CHAIR")],
        })),
      ),
    ],
  };
}

function plenary(texts: LiveDemoTexts, agenda: readonly object[]): object {
  return { ref: "plenary", code: "PLEN", kind: "PLENARY", ...titled(texts.plenary), seats: "ALL", agenda };
}

function atPlenary(role: string): object {
  return { role, roundTable: "plenary" };
}

function titled({ en, ...titles }: Words): object {
  return { title: en, titles };
}

/** Counts from the last half hour, so that the programme has round times. */
function hoursAfter(now: Date, hours: number): string {
  const start = now.getTime() - (now.getTime() % (HOUR / 2));
  return new Date(start + hours * HOUR).toISOString();
}
