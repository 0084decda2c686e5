/** The operations that only the live demo needs. state.ts has the types of their results. */
export const DEMO_OPERATIONS = `
query DemoSeats($id: ID!) {
  roundTable(id: $id) { state seats { delegation { id country { code } } } }
}
query DemoSplit($id: ID!) {
  roundTable(id: $id) { state splitItem { id } agendaItems { id } }
}
query DemoRegions($id: ID!) {
  node(id: $id) {
    ... on AgendaItem { regionalItems { roundTable { id region { code } appointments { role } } } }
  }
}
query DemoRoundTable($id: ID!) {
  roundTable(id: $id) {
    state splitItem { id } agendaItems { id state } focus { recommendationId } speaker { id state }
    openStrawPoll { id options answers { delegation { id } } }
  }
}
query DemoItem($id: ID!) {
  node(id: $id) {
    ... on AgendaItem {
      id regionalItems { id } showsPriorityTable
      priorityTable { reports { topics { id title(locale: EN) } } rows { id isArranged } }
      speakersList { interventions { id state delegation { id } } }
      breakout {
        id isOpen plan { textMinutes } plannedStep timerEndsAt
        topics { id title(locale: EN) } ranking { id isOpen answerCount priorityCount }
        ideas(first: 100) { edges { node { id supportCount delegation { id } } } }
      }
      recommendations {
        id state title(locale: EN) proposedBy { id } sponsors { delegation { id } }
        currentVersion { number originalLocale paragraphs { paragraphId kind } }
        comments(last: 100) { edges { node { id parentId supportCount author { delegation { id } } } } }
        amendments {
          id state text wordingHash canBeAgreed supporterIds opponentIds proposedBy { id } paragraph { paragraphId }
        }
        votingOrder { amendment { id } }
        ballots { id state mode version amendment { id } }
      }
    }
  }
}
query DemoLanguages($id: ID!) {
  recommendation(id: $id) { currentVersion { languages { locale conformity missingParagraphs { paragraphId } } } }
}
query DemoBallot($id: ID!) {
  ballot(id: $id) {
    id state mode amendment { id } calledDelegations { delegation { id } }
    eligibleDelegations { hasVoted delegation { id } }
  }
}
query DemoTasks($roundTableId: ID!) {
  translationDesk(roundTableId: $roundTableId) {
    ar: tasks(locales: [AR], limit: 100) { ...DemoTask } en: tasks(locales: [EN], limit: 100) { ...DemoTask }
    fr: tasks(locales: [FR], limit: 100) { ...DemoTask } es: tasks(locales: [ES], limit: 100) { ...DemoTask }
  }
}
fragment DemoTask on TranslationTask { subjectId part locale original originalLocale wordingHash }
query DemoFollowUp($id: ID!) {
  conference(id: $id) { followUp { conclusions { id actions(first: 1) { edges { node { id } } } } } }
}
`;
