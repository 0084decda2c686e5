import { requireDistinct } from "../../../platform/graphql/input.js";
import type { Conference } from "../../conference/conference.entity.js";
import { LANGUAGES } from "../../conference/countries/country-names.rules.js";
import { isTimeZone, LENGTHS, MOST } from "../../conference/structure.rules.js";
import { refuseInput } from "../../refusals.js";
import type { ChangeConferenceInput } from "./conference-details.inputs.js";
import { requireLength, requireLine, requireLines } from "../require-values.js";

/** The details of a conference, as they are stored. */
export type Details = Pick<
  Conference,
  "title" | "titleTranslations" | "theme" | "city" | "startsOn" | "endsOn" | "timeZone" | "workingLanguages" | "number"
>;

type DetailsInput = Omit<ChangeConferenceInput, "conferenceId" | "dryRun">;

/** Returns the details with the values of the input. Throws `InvalidInput` if one is not valid. */
export function requireDetails(input: DetailsInput, earlier: Details): Details {
  const { title, titleTranslations, theme, city, timeZone, workingLanguages, number } = input;
  const details = {
    title: title == null ? earlier.title : requireLine("title", title, LENGTHS.title),
    titleTranslations: titleTranslations
      ? requireLines("titleTranslations", titleTranslations, LENGTHS.title)
      : earlier.titleTranslations,
    theme: theme === undefined ? earlier.theme : theme?.trim() ? requireLine("theme", theme, LENGTHS.title) : null,
    city: city == null ? earlier.city : city.trim() && requireLine("city", city, LENGTHS.city),
    startsOn: input.startsOn == null ? earlier.startsOn : requireDay("startsOn", input.startsOn),
    endsOn: input.endsOn == null ? earlier.endsOn : requireDay("endsOn", input.endsOn),
    timeZone: timeZone == null ? earlier.timeZone : requireTimeZone(timeZone),
    workingLanguages: workingLanguages ?? earlier.workingLanguages,
    number: number ?? earlier.number,
  };
  if (details.endsOn < details.startsOn)
    refuseInput(
      "VALUE_OUT_OF_RANGE",
      input.endsOn == null ? "startsOn" : "endsOn",
      `The conference would end on ${details.endsOn}, before it starts on ${details.startsOn}.`,
    );
  requireLength("workingLanguages", details.workingLanguages, LANGUAGES.length);
  requireDistinct("workingLanguages", details.workingLanguages, "Name each language only once.");
  if (details.number < 1 || details.number > MOST.number)
    refuseInput("VALUE_OUT_OF_RANGE", "number", `Send a number from 1 to ${MOST.number}.`);
  return details;
}

export function requireTimeZone(value: string): string {
  const zone = value.trim();
  if (zone.length <= 100 && isTimeZone(zone)) return zone;
  return refuseInput("VALUE_INVALID", "timeZone", "This is not an IANA time zone such as Africa/Nairobi.");
}

/** Other years are slips, and the times of sittings and codes could not follow them. */
function requireDay(field: string, day: string): string {
  if (day >= "1971" && day < "3000") return day;
  return refuseInput("VALUE_OUT_OF_RANGE", field, `${field} must be in the years 1971 to 2999.`);
}
