import { registerEnumType } from "type-graphql";

export enum FileKind {
  CONCLUSIONS = "CONCLUSIONS",
  SUMMARY_RECORD = "SUMMARY_RECORD",
  BALLOT_RESULT = "BALLOT_RESULT",
  ATTENDANCE = "ATTENDANCE",
  FOLLOW_UP = "FOLLOW_UP",
  CONSULTATION = "CONSULTATION",
  PRIORITIES = "PRIORITIES",
  NEGOTIATING_TEXT = "NEGOTIATING_TEXT",
  BREAKOUT_REPORT = "BREAKOUT_REPORT",
  COMMENTS = "COMMENTS",
  CLEAN_TEXT = "CLEAN_TEXT",
  REPORT = "REPORT",
  FULL_REPORT = "FULL_REPORT",
  PROGRAMME = "PROGRAMME",
  INTERNAL_PROGRAMME = "INTERNAL_PROGRAMME",
  INTERNAL_CONCLUSIONS = "INTERNAL_CONCLUSIONS",
  INTERNAL_FOLLOW_UP = "INTERNAL_FOLLOW_UP",
  INTERNAL_CONSULTATION = "INTERNAL_CONSULTATION",
  INTERNAL_COMMENTS = "INTERNAL_COMMENTS",
}
registerEnumType(FileKind, {
  name: "FileKind",
  description:
    "What a file contains. FULL_REPORT and the kinds that begin with INTERNAL are confidential. All others can be sent on, whoever has downloaded them.",
  valuesConfig: {
    CONCLUSIONS: { description: "The published conclusions of a conference, or its provisional ones." },
    SUMMARY_RECORD: { description: "The summary record of a round table." },
    BALLOT_RESULT: {
      description:
        "A ballot, and once it is declared its result, with the vote of each delegation unless it is secret.",
    },
    ATTENDANCE: { description: "Which delegations attended a round table." },
    FOLLOW_UP: {
      description: "The actions whose newest progress report is for all delegations, with that report. Only as CSV.",
    },
    CONSULTATION: { description: "The published figures and themes of a consultation. Only as CSV." },
    PRIORITIES: { description: "The table of the priorities that the regions have reported to the plenary." },
    NEGOTIATING_TEXT: {
      description: "A text with its open amendments: as PDF with brackets, and as DOCX with tracked changes.",
    },
    BREAKOUT_REPORT: {
      description:
        "The question, topics, ideas, support and ranking of a breakout. Hidden names are left out for staff too.",
    },
    COMMENTS: { description: "The PUBLIC comments on a text, in threads and by paragraph." },
    CLEAN_TEXT: {
      description:
        "A text in its original language and without open amendments, to be edited and uploaded again. Only as DOCX.",
    },
    REPORT: {
      description:
        "The report to send: the decisions of a round table, what each region brought, and how many attended. It names no delegation. Not as CSV.",
    },
    FULL_REPORT: {
      description:
        "The internal record: the report with the attendance list, and the ideas and unadopted texts that the viewer may read. Only `fullReportFiles` has this kind. Not as CSV.",
    },
    PROGRAMME: {
      description:
        "The sittings of a conference by day, with their rooms, agenda items and speakers, without private round tables. Only `programmeFiles` has this kind. Not as CSV.",
    },
    INTERNAL_PROGRAMME: { description: "The programme with the private round tables of the viewer. Not as CSV." },
    INTERNAL_CONCLUSIONS: { description: "The secretariat's draft of the conclusions, until it is published." },
    INTERNAL_FOLLOW_UP: {
      description: "All actions that the viewer may read, with their newest reports. Only as CSV.",
    },
    INTERNAL_CONSULTATION: {
      description: "The answers to a consultation and the figures that the viewer may read. Only as CSV.",
    },
    INTERNAL_COMMENTS: { description: "The comments on a text, with those that observers cannot read." },
  },
});

export enum FileFormat {
  PDF = "PDF",
  DOCX = "DOCX",
  CSV = "CSV",
}
registerEnumType(FileFormat, {
  name: "FileFormat",
  description: "The format of a file.",
  valuesConfig: {
    PDF: { description: "For reading and printing. A server without the optional PDF packages does not offer it." },
    DOCX: { description: "For word processors." },
    CSV: { description: "For spreadsheets and programs. Columns and codes are the same in all languages." },
  },
});
