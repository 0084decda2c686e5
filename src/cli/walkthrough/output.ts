/**
 * Prints the output of the walkthrough, in lines of up to 80 characters. Also declares the types of the loaded data.
 */

export interface Country {
  readonly code: string;
  readonly name: string;
}

export interface Tally {
  readonly for: number;
  readonly against: number;
  readonly abstain: number;
}

export interface Ballot {
  readonly id: string;
  readonly question: string;
  readonly state: string;
  readonly tally: Tally | null;
  readonly turnout: { readonly voted: number; readonly eligible: number };
  readonly decision?: { readonly outcome: string; readonly explanation: string };
  readonly myVote?: { readonly choice: string } | null;
}

export interface RoundTable {
  readonly id: string;
  readonly title: string;
  readonly state: string;
  readonly liveCursor: string;
  readonly seats: readonly { readonly isPresent: boolean; readonly delegation: { readonly country: Country | null } }[];
  readonly agendaItems: readonly { readonly recommendations: readonly { readonly ballots: readonly Ballot[] }[] }[];
}

export interface AgendaItem {
  readonly id: string;
  readonly title: string;
  readonly kind: string;
  readonly state: string;
}

export interface Event {
  readonly __typename: string;
  readonly seq: number;
  readonly agendaItem?: { readonly title: string };
  readonly recommendation?: { readonly symbol: string; readonly title: string };
  readonly comment?: { readonly body: string; readonly author: { readonly displayName: string } } | null;
  readonly ballot?: Ballot;
  readonly turnout?: { readonly voted: number; readonly eligible: number };
  readonly tally?: Tally | null;
}

export interface DomainError {
  readonly __typename: string;
  readonly code: string;
  readonly message: string;
}

/**
 * Prints a text in lines of up to 80 characters. `prefix` is put before the first line, and the others are indented.
 */
export function say(text: string, prefix = "   "): void {
  const lines: string[] = [];
  let line = prefix;
  for (const word of text.split(" ")) {
    if (line.length + word.length >= 80 && line.trim() !== "") {
      lines.push(line.trimEnd());
      line = " ".repeat(prefix.length);
    }
    line += `${word} `;
  }
  console.log([...lines, line.trimEnd()].join("\n"));
}

/** Prints events when they arrive. Successive check-ins are combined in one line. */
export class EventPrinter {
  private checkIns: number[] = [];

  readonly show = (event: Event): void => {
    if (event.__typename === "DelegateCheckedInEvent") return void this.checkIns.push(event.seq);
    this.flush();
    say(describeEvent(event), `   live #${event.seq}  `);
  };

  flush(): void {
    const { length } = this.checkIns;
    if (length === 0) return;
    const numbers = length === 1 ? `#${this.checkIns[0]}` : `#${this.checkIns[0]} to #${this.checkIns.at(-1)}`;
    say(`${length === 1 ? "a delegation checked in" : `${length} delegations checked in`}`, `   live ${numbers}  `);
    this.checkIns = [];
  }
}

export const counts = ({ for: yes, against, abstain }: Tally): string =>
  `${yes} for, ${against} against, ${abstain} abstentions`;

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  RoundTableOpenedEvent: "the round table is open",
  QuorumReachedEvent: "the quorum is reached",
  DecisionDeclaredEvent: "the chair has declared the decision",
  AmendmentProposedEvent: "an amendment was proposed",
  AmendmentRuledEvent: "the chair has ruled on the amendment",
  AmendmentAdoptedEvent: "the amendment is now part of the text",
  RecommendationRevisedEvent: "the text has a new version",
  ConsensusObjectedEvent: "a delegation has objected",
  RecommendationForwardedEvent: "the text was forwarded to the plenary",
};

export function describeEvent(event: Event): string {
  switch (event.__typename) {
    case "AgendaItemTakenUpEvent":
      return `under discussion: ${event.agendaItem!.title}`;
    case "RecommendationProposedEvent":
      return `proposed: ${event.recommendation!.symbol}, ${event.recommendation!.title}`;
    case "CommentPostedEvent":
      return `${event.comment?.author.displayName}: “${event.comment?.body}”`;
    case "BallotOpenedEvent":
      return `ballot opened, ${event.ballot!.turnout.eligible} delegations may vote`;
    case "VoteCastEvent":
      return `vote ${event.turnout!.voted} of ${event.turnout!.eligible}${event.tally ? `: ${counts(event.tally)}` : ""}`;
    case "BallotClosedEvent":
      return `ballot closed: ${event.ballot!.decision?.outcome ?? "the chair will declare the decision"}`;
    default:
      return DESCRIPTIONS[event.__typename] ?? event.__typename; // events without a description
  }
}
