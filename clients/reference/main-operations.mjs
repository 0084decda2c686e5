/** The operations with which the reference opens, by the paths of their pages, in the order in which a client meets them. */
export const MAIN_OPERATIONS = {
  "Sign in and watch": {
    "mutation/signIn": "Exchanges an access code for tokens.",
    "query/regions": "The regions, each with its round table.",
    "subscription/liveRoundTable": "Agenda, texts, comments and ballots, kept current.",
    "query/viewer": "Who is signed in, and for which delegation.",
    "mutation/refreshSession": "Renews the tokens.",
  },
  "Start and join": {
    "mutation/startRoundTable": "Creates a round table with a joining code.",
    "mutation/askToJoin": "Asks to take part for a country.",
    "mutation/admitJoinRequests": "Lets people in.",
    "mutation/openRoundTable": "Opens the sitting.",
    "mutation/takeUpAgendaItem": "Begins the discussion of an item.",
  },
  "Split by region": {
    "mutation/splitByRegion": "Sends the plenary into its regions.",
    "mutation/returnToPlenary": "Brings everybody back, with priorities and texts.",
  },
  "Take part": {
    "mutation/checkIn": "Marks a delegation as present.",
    "mutation/proposeRecommendation": "Proposes a text.",
    "mutation/proposeAmendment": "Proposes a change to a text.",
    "mutation/postComment": "Comments on a text.",
    "subscription/commentAdded": "Each new comment.",
  },
  Decide: {
    "mutation/openBallot": "Puts a text to the vote.",
    "mutation/castVote": "Votes for a delegation.",
    "subscription/voteCast": "Each vote, with the tally after it.",
    "mutation/closeBallot": "Ends the vote and counts.",
    "mutation/declareDecision": "Makes the result final.",
  },
};
