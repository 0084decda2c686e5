/** What `documentsForEverything` leaves out: fields that are one step further away, whose type is an interface, or that fit only once. */
export const FURTHER_SELECTIONS = [
  ["roundTable", "{ summaryRecord { sections { sentences { source { id } } } } }"],
  ["roundTable", "{ summaryRecord { sections { sentences { correctedText { title } } } } }"],
  [
    "roundTable",
    "{ summaryRecord { sections { sentences { adoptedText { locale title paragraphs { level label text } } } } } }",
  ],
  ["recommendation", "{ currentVersion { languages { outdated { pieces { op text } } } } }"],
  [
    "roundTable",
    "{ agendaItems { breakout { ranking { breakout { id } ourPriorities { id } result { count rank topic { id } } } } } }",
  ],
  ["roundTable", "{ agendaItems { breakout { ideas(first: 3) { nodes { answerPart { ideas { id } } } } } } }"],
  ["recommendation", "{ division(paragraphIds: []) { remaining { text } } }"],
  ["recommendation", "{ negotiatingText { paragraphs { pieces { options { amendments { text } } } } } }"],
  ["amendment", "{ inLanguage(locale: FR) { originalLocale pieces { text } } }"],
  ["conference", "{ titleOfConclusions(locale: FR) }"],
  [
    "conference",
    "{ consultations { results { questions { options { count isExact regions { count region { id } } } } } } }",
  ],
  ["conference", "{ consultations { results { themes { theme { id } mentions { count } } } } }"],
  ["roundTable", "{ priorityTable { rows { machineTitle(locale: FR) cells { machineTitle(locale: FR) } } } }"],
  ["readText", "{ problem { objects { id } } }"],
  ["conference", "{ setUpFile }"],
  ["conference", '{ participantByExternalId(externalId: "1") { id } }'],
  ["conference", "{ consultations { themes { groups { region { code } } } } }"],
] as const;
