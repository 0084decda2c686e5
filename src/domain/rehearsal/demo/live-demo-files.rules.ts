import type { ConferenceFile } from "../../conference-import/file/conference-file.rules.js";

export type DemoLanguage = "ar" | "en" | "fr" | "es";
type Words = Readonly<Record<DemoLanguage, string>>;

/** The parts of data/demo/live-meeting.json that become a conference file. The simulated delegations read the rest. */
export interface LiveDemoTexts {
  readonly title: Words;
  readonly theme: Words;
  readonly organisation: Words;
  readonly names: Readonly<Record<"head" | "facilitator" | "translator" | "secretariat", Words>>;
  readonly bilateralMeetings: Words;
  readonly earlierText: { readonly title: Words; readonly text: Words };
  readonly stories: readonly { readonly subject: Words }[];
}

export interface LiveDemoSources {
  readonly texts: LiveDemoTexts;
  /** The conference whose countries, regions and round tables are taken. */
  readonly model: ConferenceFile;
  /** The language of what a conference has in only one, such as its title. */
  readonly language: DemoLanguage;
  readonly now: Date;
}

export const LIVE_DEMO_SERIES = "DEMO";
const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const BILATERAL_TABLES = 12;

/** Returns the conference file of an edition whose regional sittings take place now. */
export function presentEdition(sources: LiveDemoSources, number: number): object {
  const { texts, model, now } = sources;
  const regional = model.roundTables.filter(({ kind }) => kind === "REGIONAL");
  const agenda = texts.stories.map(({ subject }) => ({ ...titled(subject), kind: "DECISION", minutes: 45 }));
  const hours = (from: number, until: number): object => ({
    startsAt: hoursAfter(now, from),
    endsAt: hoursAfter(now, until),
  });
  return {
    ...edition(sources, number, -1),
    state: "IN_SESSION",
    roundTables: model.roundTables.map((roundTable) => ({ ...roundTable, agenda })),
    sittings: [
      ...regional.map(({ ref }) => ({ roundTable: ref, ...hours(-1, 3) })),
      ...[3, 3.5].map((start) => ({
        ...titled(texts.bilateralMeetings),
        bilateralTables: BILATERAL_TABLES,
        ...hours(start, start + 0.5),
      })),
      { roundTable: "plenary", interpretation: model.conference.workingLanguages, ...hours(23, 26) },
    ],
  };
}

/** Returns the conference file of the first edition, a year ago. Later editions follow up its conclusion. */
export function firstEdition(sources: LiveDemoSources): object {
  const { title, text } = sources.texts.earlierText;
  const recommendation = { ...titled(title), texts: text, proposedBy: "ke", state: "ADOPTED" };
  const agenda = [{ ...titled(title), kind: "DECISION", recommendations: [recommendation] }];
  const plenary = sources.model.roundTables.find(({ kind }) => kind === "PLENARY");
  const common = edition(sources, 1, -365);
  return { ...common, state: "CLOSED", staff: common.staff.slice(0, 1), roundTables: [{ ...plenary, agenda }] };
}

/** What all editions have in common. `firstDay` counts from today. */
function edition(
  { texts, model, language, now }: LiveDemoSources,
  number: number,
  firstDay: number,
): Record<string, unknown> & { readonly staff: readonly object[] } {
  const { timeZone } = model.conference;
  const day = (after: number): string =>
    new Intl.DateTimeFormat("en-CA", { timeZone }).format(now.getTime() + (firstDay + after) * DAY);
  const countries = new Intl.DisplayNames(language, { type: "region" });
  const named = (role: Words, of: string | undefined): string => `${role[language]} (${of})`;
  return {
    format: model.format,
    series: { code: LIVE_DEMO_SERIES, title: texts.title.en },
    conference: {
      number,
      title: texts.title[language],
      theme: texts.theme[language],
      organisation: texts.organisation,
      city: model.conference.city,
      startsOn: day(0),
      endsOn: day(3),
      timeZone,
      workingLanguages: model.conference.workingLanguages,
    },
    regions: model.regions,
    delegations: model.delegations.map(({ ref, country, region }) => ({
      ref,
      country,
      region,
      credentials: "ACCEPTED",
      delegates: [{ ref: `head-${ref}`, name: named(texts.names.head, countries.of(country!)), function: "HEAD" }],
    })),
    staff: [
      { ref: "secretariat", name: texts.names.secretariat[language], roles: [{ role: "SECRETARIAT" }] },
      ...(["facilitator", "translator"] as const).flatMap((role) =>
        model.roundTables.map(({ ref, region, title, titles }) => ({
          ref: `${role}-${ref}`,
          name: named(
            texts.names[role],
            model.regions.find(({ code }) => code === region)?.names[language] ?? titles?.[language] ?? title,
          ),
          roles: [{ role: role.toUpperCase(), roundTable: ref }],
        })),
      ),
    ],
  };
}

function titled({ en, ...titles }: Words): object {
  return { title: en, titles };
}

/** Counts from the last half hour, so that the programme has round times. */
function hoursAfter(now: Date, hours: number): string {
  const start = now.getTime() - (now.getTime() % (HOUR / 2));
  return new Date(start + hours * HOUR).toISOString();
}
