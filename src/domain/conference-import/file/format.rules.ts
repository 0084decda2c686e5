import { z } from "zod";
import type { Loose } from "../../conference/checks/problem.rules.js";
import { COUNTRY_CODES, LANGUAGES } from "../../conference/countries/country-names.rules.js";
import {
  type CodeFormat,
  isTimeZone,
  LENGTHS,
  MOST,
  REGION_CODE,
  ROUND_TABLE_CODE,
  SERIES_CODE,
} from "../../conference/structure.rules.js";
import { MAX_CONSULTATIONS, MAX_QUESTIONS, MAX_THEMES } from "../../conference/checks/consultation.rules.js";
import { QUOTAS } from "../../quotas.rules.js";
import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { MAX_PARAGRAPHS, MAX_TEXT_LENGTH } from "../../recommendation/paragraphs.rules.js";
import { list } from "../../conference/checks/list.rules.js";
import { code, line, prose, ref } from "../../conference/checks/plain-text.rules.js";
import { BODY_KINDS, ruleSet } from "../../conference/checks/rule-set-format.rules.js";
import { GENERIC_RULE_SET } from "../../conference/checks/shipped-rule-sets.rules.js";
import { VALUE, FORM } from "../../conference/checks/value-sentences.rules.js";
import { CONFERENCE } from "./sentences/conference.rules.js";
import { DELEGATION } from "./sentences/people.rules.js";
import { issueMessage } from "../../conference/checks/issues.rules.js";

export const FORMAT = "rotunda-conference/1";

const codeOf = ({ pattern, shape }: CodeFormat): z.ZodString => code(pattern, shape);
const regionCode = codeOf(REGION_CODE);
const language = z.enum(LANGUAGES);
const DAY = issueMessage(VALUE.mustBe({ what: FORM.day }));
// There is no year 0, and PostgreSQL does not store it.
const day = z.iso.date(DAY).refine((value) => !value.startsWith("0000"), DAY);
const moment = z.iso.datetime({
  offset: true,
  error: issueMessage(VALUE.mustBe({ what: FORM.moment })),
});
const timeZone = z.string().refine(isTimeZone, issueMessage(CONFERENCE.timeZone));
const country = z
  .string()
  .refine((value) => COUNTRY_CODES.includes(value), issueMessage(DELEGATION.country))
  .meta({ enum: [...COUNTRY_CODES] });
const headcount = z.int().min(0).max(1_000_000);

/**
 * One text per language. Which languages are required depends on the conference, see
 * conference.rules.ts.
 */
const perLanguage = (text: z.ZodString) =>
  z.strictObject({
    ar: z.exactOptional(text),
    en: z.exactOptional(text),
    fr: z.exactOptional(text),
    es: z.exactOptional(text),
  });

const conference = z.strictObject({
  id: z.exactOptional(code(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, FORM.id)),
  number: z.int().min(1).max(MOST.number),
  title: line(LENGTHS.title),
  titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
  theme: z.exactOptional(line(LENGTHS.title)),
  organisation: z.exactOptional(perLanguage(line(LENGTHS.name))),
  city: line(LENGTHS.city).default(""),
  startsOn: day,
  endsOn: day,
  timeZone,
  workingLanguages: list(language, LANGUAGES.length, 1),
  requiresCredentials: z.boolean().default(true),
  attendance: z.exactOptional(z.strictObject({ officials: headcount, countries: headcount })),
});

const role = z.discriminatedUnion("role", [
  z.strictObject({ role: z.enum(["SECRETARIAT", "CREDENTIALS_OFFICER"]) }),
  z.strictObject({
    role: z.enum(["FACILITATOR", "VICE_CHAIR", "RAPPORTEUR", "OBSERVER", "TRANSLATOR"]),
    roundTable: ref,
  }),
]);

/** The appointments of a person, and the two roles in the conference. */
const MAX_ROLES = QUOTAS.appointmentsOfPerson + 2;

const delegate = z.strictObject({
  ref: z.exactOptional(ref),
  name: line(LENGTHS.name),
  function: z.enum(["HEAD", "ALTERNATE", "DELEGATE", "ADVISER"]),
  languages: z.exactOptional(list(language, LANGUAGES.length)),
  roles: z.exactOptional(list(role, MAX_ROLES)),
});

const delegation = z.strictObject({
  ref,
  country: z.exactOptional(country),
  names: z.exactOptional(perLanguage(line(LENGTHS.name))),
  organisation: z.exactOptional(line(LENGTHS.name)),
  kind: z.enum(["MEMBER", "OBSERVER"]).default("MEMBER"),
  region: z.exactOptional(regionCode.nullable()),
  credentials: z.enum(["PENDING", "ACCEPTED", "PROVISIONAL", "REJECTED"]).default("PENDING"),
  bureau: z.exactOptional(line(LENGTHS.name)),
  delegates: list(delegate, 50),
});

const amendment = z.strictObject({
  proposedBy: ref,
  paragraph: z.int().min(1).max(MAX_PARAGRAPHS),
  text: prose(MAX_TEXT_LENGTH),
});

const recommendation = z.strictObject({
  title: line(LENGTHS.title),
  titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
  texts: perLanguage(prose(MAX_TEXT_LENGTH)),
  preambular: z.exactOptional(z.int().min(0).max(MAX_PARAGRAPHS)),
  levels: z.exactOptional(list(z.enum(ParagraphLevel), MAX_PARAGRAPHS)),
  proposedBy: ref,
  sponsors: list(ref, 400).default([]),
  state: z.enum(["DRAFT", "PROPOSED", "ADOPTED"]).default("PROPOSED"),
  amendments: list(amendment, 50).default([]),
});

const speaker = z.strictObject({
  ref: z.exactOptional(ref),
  name: z.exactOptional(line(LENGTHS.name)),
  office: z.exactOptional(line(LENGTHS.name)),
});

const presentation = z.strictObject({
  form: z.enum(["KEYNOTE", "PANEL", "BRIEFING", "INTERACTIVE", "DEMONSTRATION", "TESTIMONIAL"]),
  abstract: z.exactOptional(perLanguage(prose(5_000))),
  speakers: list(speaker, 20).default([]),
});

const agendaItem = z.strictObject({
  ref: z.exactOptional(ref),
  title: line(LENGTHS.title),
  titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
  kind: z.enum(["INFORMATION", "DISCUSSION", "DECISION"]),
  minutes: z.exactOptional(z.int().min(1).max(1440)),
  sitting: z.exactOptional(ref),
  recommendations: list(recommendation, 50).default([]),
  earlierConclusions: list(line(100), 50).default([]),
  presentation: z.exactOptional(presentation),
});

const roundTable = z.strictObject({
  ref,
  code: codeOf(ROUND_TABLE_CODE),
  kind: z.enum(BODY_KINDS),
  region: z.exactOptional(regionCode),
  title: line(LENGTHS.title),
  titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
  room: z.exactOptional(line(100)),
  startsAt: z.exactOptional(moment),
  // Without `nonoptional`, the JSON Schema would not require a union that contains a list.
  seats: z.union([z.enum(["REGION", "ALL"]), list(ref, 400)]).nonoptional(),
  agenda: list(agendaItem, MOST.agendaItems),
});

const sitting = z.strictObject({
  ref: z.exactOptional(ref),
  roundTable: z.exactOptional(ref),
  kind: z.enum(["MEETING", "BREAK", "CEREMONY", "RECEPTION"]).default("MEETING"),
  title: z.exactOptional(line(LENGTHS.title)),
  titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
  room: z.exactOptional(line(100)),
  startsAt: moment.nullable(),
  outsideDays: z.exactOptional(z.boolean()),
  endsAt: z.exactOptional(moment),
  interpretation: list(language, LANGUAGES.length).default([]),
  bilateralTables: z.int().min(0).max(200).default(0),
});

const question = z.strictObject({
  kind: z.enum(["TEXT", "CHOICE", "RANK", "SCALE"]),
  text: perLanguage(prose(1_000)),
  options: list(perLanguage(line(LENGTHS.title)), 20).default([]),
});

const answer = z.strictObject({
  delegation: ref,
  parts: list(
    z.strictObject({
      question: z.int().min(1).max(MAX_QUESTIONS),
      text: z.exactOptional(prose(5_000)),
      choices: z.exactOptional(list(z.int().min(1).max(20), 20, 1)),
    }),
    MAX_QUESTIONS,
    1,
  ),
});

const consultation = z.strictObject({
  title: line(LENGTHS.title),
  titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
  state: z.enum(["PREPARED", "OPEN", "CLOSED", "PUBLISHED"]).default("PREPARED"),
  closesAt: moment,
  hasRegionalPreview: z.exactOptional(z.boolean()),
  publishedFigures: z.exactOptional(z.enum(["REGIONS", "TOTALS"])),
  questions: list(question, MAX_QUESTIONS, 1),
  answers: list(answer, 400).default([]),
  themes: list(
    z.strictObject({
      title: line(LENGTHS.title),
      titles: z.exactOptional(perLanguage(line(LENGTHS.title))),
      delegations: list(ref, 400),
    }),
    MAX_THEMES,
  ).default([]),
});

/**
 * The format of a conference file. The other conference-file.*.rules.ts files check rules that concern several values.
 */
export const conferenceFile = z.strictObject({
  $schema: z.exactOptional(z.string()),
  format: z.literal(FORMAT),
  note: z.exactOptional(prose(4000)),
  series: z.strictObject({
    code: codeOf(SERIES_CODE),
    title: line(LENGTHS.title),
  }),
  conference,
  ruleSet: ruleSet.default(GENERIC_RULE_SET),
  regions: list(z.strictObject({ code: regionCode, names: perLanguage(line(LENGTHS.region)) }), MOST.regions),
  delegations: list(delegation, MOST.delegations),
  staff: list(z.strictObject({ ref, name: line(LENGTHS.name), roles: list(role, MAX_ROLES, 1) }), MOST.staff),
  roundTables: list(roundTable, MOST.roundTables),
  sittings: list(sitting, MOST.sittings).default([]),
  consultations: list(consultation, MAX_CONSULTATIONS).default([]),
  state: z.enum(["PLANNED", "IN_SESSION", "CLOSED"]).default("PLANNED"),
});

export type ConferenceFile = z.infer<typeof conferenceFile>;

/** A file that may have problems. Invalid and missing values are undefined. */
export type LooseFile = Loose<z.input<typeof conferenceFile>>;
