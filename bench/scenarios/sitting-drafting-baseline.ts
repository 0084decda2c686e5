// What the drafting screens of release 0.3.0 send.

export const DRAFTING_TEXT = `query DraftingText($id: ID!, $roundTableId: ID!, $locale: Locale!) {
  roundTable(id: $roundTableId) {
    liveCursor
    focus { recommendationId paragraphId }
  }
  recommendation(id: $id) {
    id
    agreedParagraphIds
    undoableAgreement { id }
    currentVersion {
      number
      title
      originalLocale
      original: paragraphs { paragraphId text }
    }
    votingOrder {
      amendment {
        id
        symbol
        state
        supporterIds
        opponentIds
        wordingHash
        canBeAgreed
        isEnteredByStaff
        enteredBy
        disownedAt
        sameAs { id }
        parent { id }
        proposedBy { ...DelegationName }
        subAmendments { ...AmendmentWords }
      }
    }
    negotiatingText(locale: $locale) {
      title { ...BracketedFields }
      paragraphs { ...BracketedFields }
    }
  }
}
fragment BracketedFields on BracketedParagraph {
  key
  kind
  anchorId
  level
  locale
  paragraph { paragraphId kind number label }
  pieces { text options { text amendments { id } } }
  alternatives { text amendments { id } }
  proposedBy { id }
  deletedBy { id }
  movedBy { id }
  untranslated { ...AmendmentWords }
}
fragment AmendmentWords on Amendment {
  id
  pieces { op text }
}
fragment CountryName on Country {
  code
  name(locale: $locale)
}
fragment DelegationName on Delegation {
  id
  kind
  organisation
  country {
    ...CountryName
  }
}`;

export const DRAFTING_EVENTS = `subscription DraftingEvents($roundTableId: ID!, $id: ID!, $after: String) {
  roundTableEvents(
    roundTableId: $roundTableId
    after: $after
    filterBy: {
      recommendationIds: [$id]
      kinds: [POSITION_TAKEN, PARAGRAPH_MARKED, PARAGRAPH_FOCUSED, ANY_AMENDMENT, ANY_RECOMMENDATION, TRANSLATION_FILED, REFERENCES_CORRECTED, BALLOT_ANNULLED]
    }
  ) {
    __typename
    ... on PositionTakenEvent { amendmentIds delegation { id } stance }
    ... on ParagraphMarkedEvent { markedParagraphId isAgreed }
    ... on ParagraphFocusedEvent { paragraphId }
  }
}`;

/** Stands for the positions in the main subscription of 0.3.0, which today's leaves out. */
export const POSITIONS = `subscription ($roundTableId: ID!) {
  roundTableEvents(roundTableId: $roundTableId, filterBy: { kinds: [POSITION_TAKEN] }) { __typename }
}`;
