import type { ConferenceDraft } from "./conference-draft.js";

/** Changes the city, and takes its time zone unless the user has chosen one. */
export function changeCity(draft: ConferenceDraft, city: string): ConferenceDraft {
  const { conference, isTimeZoneChosen, firstTimeZone = conference.timeZone } = draft;
  // An unknown city returns to the first zone, or Limassol would keep that of Lima.
  const timeZone = isTimeZoneChosen ? conference.timeZone : (zoneOf(city) ?? firstTimeZone);
  return { ...draft, firstTimeZone, conference: { ...conference, city, timeZone } };
}

export const chooseTimeZone = (draft: ConferenceDraft, timeZone: string): ConferenceDraft => ({
  ...draft,
  isTimeZoneChosen: true,
  conference: { ...draft.conference, timeZone },
});

/** Places of conferences after which no time zone is named, and other names of some. */
const OTHER_CITIES: Readonly<Record<string, readonly string[]>> = {
  "Africa/Cairo": ["Le Caire", "El Cairo", "القاهرة"],
  "Africa/Casablanca": ["Rabat", "Marrakesh", "Marrakech", "الرباط", "مراكش"],
  "Africa/Johannesburg": ["Cape Town", "Pretoria"],
  "Africa/Lagos": ["Abuja"],
  "America/New_York": ["Washington", "Nueva York", "نيويورك"],
  "Asia/Dubai": ["Abu Dhabi", "أبوظبي", "دبي"],
  "Asia/Kolkata": ["Delhi", "New Delhi"],
  "Asia/Qatar": ["Doha", "الدوحة"],
  "Asia/Riyadh": ["Riyad", "الرياض"],
  "Asia/Shanghai": ["Beijing", "Pékin"],
  "Europe/Amsterdam": ["The Hague", "La Haye", "La Haya", "لاهاي"],
  "Europe/Brussels": ["Bruxelles", "Bruselas"],
  "Europe/Paris": ["Lyon", "Strasbourg", "ليون"],
  "Europe/Vienna": ["Vienne", "Viena", "فيينا"],
  "Europe/Zurich": ["Geneva", "Genève", "Ginebra", "جنيف"],
};

/** A country after a comma is ignored. */
function zoneOf(city: string): string | undefined {
  const wanted = lettersOf(city.split(/[,،]/)[0]!);
  const isWanted = (name: string): boolean => lettersOf(name) === wanted;
  return (
    Object.keys(OTHER_CITIES).find((zone) => OTHER_CITIES[zone]!.some(isWanted)) ??
    Intl.supportedValuesOf("timeZone").find((zone) => isWanted(zone.split("/").at(-1)!))
  );
}

const lettersOf = (name: string): string => name.normalize("NFKD").replaceAll(/\P{L}/gu, "").toLowerCase();
