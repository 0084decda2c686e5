/**
 * What the keys of a conference file mean, by the path of their object. Editors show this from the JSON Schema, and
 * `npm run docs` writes it into the manual. Types, limits and the defaults of the format are not repeated here.
 */
export const KEY_DESCRIPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "": {
    $schema: "Where an editor finds the JSON Schema. The import ignores it.",
    note: "For readers of the file. It is not stored.",
    "series.code": "2 to 12 capitals and digits, such as `HNCB` in the symbol `HNCB/15/AFR/R.3`.",
    "series.title": "The edition with the highest number names the series.",
    ruleSet: "By default `ROTUNDA-GENERIC`.",
    "regions.code": "2 to 40 capitals, digits and `_`; unique.",
    "regions.names": "One for each working language.",
  },
  conference: {
    id: "The conference whose set-up was downloaded. It links a practice copy to its original. Every import gets a new id.",
    number: "The number of this conference in its series.",
    organisation: "Its name for the masthead of files. By default that of the previous edition; `{}` is no name.",
    startsOn: "The first day.",
    endsOn: "The last day.",
    timeZone: "An IANA name, such as `Europe/Paris`.",
    workingLanguages: "Without repetition.",
    requiresCredentials:
      "With `false`, all delegations are accepted from the start, and nobody can decide on credentials. The next edition takes this over.",
    attendance: "Published numbers. They are not compared with the delegations.",
  },
  ruleSet: {
    code: "2 to 40 capitals, digits, `-` and `_`.",
    title: "The name of the rules. Every decision shows it.",
    citation: "Where they are published. Every decision shows it.",
    quorum: "The share of members that must be present, or a fixed `number`. It must be possible to reach it.",
    "quorum.strict": "With `true`, more than the share must be present.",
    "quorum.basis":
      "The share is taken of all delegations with a seat (`MEMBERS`, the default), or of those whose credentials allow them to vote.",
    "quorum.measure":
      "What is compared with the quorum when a ballot closes: delegations that are checked in or took part (`PRESENCE`, the default), votes for and against (`CAST`), or all votes. A consensus always uses `PRESENCE`.",
    "quorum.at": "Which actions need a quorum; by default `OPEN_BALLOT`. It is always measured when a ballot closes.",
    majorities: "Majorities that the rules define themselves.",
    "majorities.name": "Such as `THREE_FIFTHS`.",
    "majorities.base":
      "The fraction is taken of the votes for and against (`CAST`), of all votes, of the delegations entitled to vote that are checked in at the close or took part (`PRESENT`), or of all members of the round table.",
    "majorities.strict": "With `true`, more than the fraction is needed.",
    rounds: "Allows further ballots on a question that was not adopted.",
    "rounds.maximum": "How many ballots in all.",
    "rounds.after": "`MISSED_MAJORITY` means more votes for than against, but too few.",
    bodies: "The rules for each kind of round table that the file has.",
    allowVoteChange: "Whether a delegation may change its vote while the ballot is open.",
    changeUntil: "With `LOCK`, votes cannot be changed after the countdown has started. By default `CLOSE`.",
    headMayOverride:
      "Until the countdown starts, the head may replace a vote that another member of the delegation cast. By default `true`.",
    mayCast: "The functions that may vote for the delegation; by default all but `ADVISER`.",
    lateAdmission: "The chair may admit a delegation to an open ballot. By default `true`.",
    lockSeconds: "The length of the countdown; by default 10.",
    disclosure: "The conditions for publishing secret counts.",
    "disclosure.papers": "At least so many votes; by default 10.",
    "disclosure.hideUnanimity": "Whether `outside` applies; by default `true`.",
    "disclosure.outside": "At least so many votes differ from the most frequent choice; by default 3.",
    "disclosure.repeats": "More than so many voters differ from an earlier ballot; by default 4. -1 turns this off.",
    "texts.minimumSponsors": "How many sponsors a text needs; by default 1.",
    "texts.subAmendments": "Whether amendments can be amended; by default `true`.",
    alphabeticalOrder:
      "The language in whose order delegations are listed, seated and called. By default English, or the first working language if English is none.",
    citations: "The sources of single rules.",
  },
  "ruleSet.bodies.*": {
    mode: "The default of a ballot.",
    majority:
      "The default: `SIMPLE`, `TWO_THIRDS`, `ABSOLUTE_OF_MEMBERS`, `TWO_THIRDS_OF_MEMBERS`, `UNANIMITY`, or one that the rules define. The mode `CONSENSUS` can also have `CONSENSUS`; there, another majority applies if a delegation requests a vote.",
    tallyVisibility: "The default of a ballot.",
    languageGate: "Whether a text needs translations in all working languages before the vote.",
    modes: "Those that may be chosen, with the default.",
    majorities: "Those that may be chosen, with the default.",
    questions: "Another majority for a kind of question.",
  },
  delegations: {
    country: "An ISO 3166-1 alpha-2 code; unique. A delegation has either this or `organisation`.",
    names: "The names of the country. In other languages it has the official short name of the United Nations.",
    organisation: "A unique name. An organisation must be an `OBSERVER`.",
    region:
      "The code of a region in the file. Members need it if the conference has regional round tables. With `null`, a member has no seat at any of these.",
    credentials: "Always `ACCEPTED` in a conference without credentials.",
    bureau: "Such as `NCB Thimphu`.",
    delegates: "At most one is the `HEAD`.",
    "delegates.languages": "They are not stored.",
    "delegates.roles": "Like those of the staff, for a delegate who also chairs.",
  },
  staff: {
    roles: "Without repetition. A round table has at most one `FACILITATOR`.",
    "roles.roundTable": "Its ref. All roles need it, except `SECRETARIAT` and `CREDENTIALS_OFFICER`.",
  },
  roundTables: {
    code: "2 to 6 capitals, such as `AFR` in `HNCB/15/AFR/R.3`; unique.",
    kind: "At most one is the `PLENARY`.",
    region: "Only for `REGIONAL`, and required there. Each region has at most one round table.",
    startsAt:
      "On a day of the conference, in its time zone. For more than one sitting, use `sittings` instead of `room` and `startsAt`.",
    seats:
      "All members of the region (only for `REGIONAL`), all members (not for `REGIONAL`), or refs of delegations. Only a list can seat observers.",
  },
  "roundTables.agenda": {
    sitting: "The ref of the sitting for which it is planned.",
    earlierConclusions:
      "The symbols of the series' published conclusions from which it originates, such as `HNCB/12/PLEN/R.1`.",
    "presentation.abstract": "What it is about, in at least one working language.",
    "presentation.speakers": "In order. Each has the `ref` of a delegate or a member of staff, or another `name`.",
    "presentation.speakers.office": 'Such as "Head of NCB Washington".',
  },
  "roundTables.agenda.recommendations": {
    texts: "In at least one working language.",
    preambular: "How many paragraphs at the start are preambular; by default as the text shows.",
    levels: "One for each paragraph; by default as the text shows.",
    proposedBy: "The ref of a member delegation with a seat at this round table.",
    sponsors: "The refs of the other sponsors, in order.",
    state: "Not `ADOPTED` while the conference is `PLANNED`.",
    amendments: "Only to a `PROPOSED` text. Each gives one paragraph another wording in the original language.",
    "amendments.paragraph": "Its position in the text, with the preambular paragraphs.",
    "amendments.text": "The whole new paragraph.",
  },
  sittings: {
    roundTable: "The ref of the round table that meets. Without it, the sitting is for everybody.",
    kind: "Only a `MEETING` can have a round table.",
    title: "Required without a round table; by default that of the round table.",
    startsAt: "On a day of the conference, in its time zone; `null` if the time is not known yet.",
    outsideDays: "With `true`, `startsAt` may be on any day.",
    endsAt: "Later than `startsAt`.",
    interpretation: "The languages into which the sitting is interpreted.",
    bilateralTables: "The number of tables for bilateral meetings; only without a round table.",
  },
  consultations: {
    state:
      "Only the secretariat sees a `PREPARED` one. Delegations can answer an `OPEN` one until `closesAt`. Everybody sees the themes of a `PUBLISHED` one.",
    hasRegionalPreview:
      "Only counts for `CLOSED` and `PUBLISHED`: chairs already know the figures of their region, so totals are lower bounds where the difference would reveal answers. It shows nobody a figure.",
    publishedFigures: "Only for `PUBLISHED`: what everybody outside the secretariat gets. Without it, `TOTALS`.",
    "questions.text": "In at least one working language.",
    "questions.options": "`CHOICE` and `RANK` need at least two. `SCALE` needs two: the labels of 1 and 5.",
    answers: "Those that were submitted; not for `PREPARED`.",
    "answers.delegation": "Its ref.",
    "answers.parts.question": "The number of the question.",
    "answers.parts.text": "For `TEXT`.",
    "answers.parts.choices": "The numbers of the options, the most important first; for `SCALE`, one from 1 to 5.",
    themes: "Only for `CLOSED` and `PUBLISHED`.",
    "themes.delegations": "The refs of those that mentioned it in their answers.",
  },
};
