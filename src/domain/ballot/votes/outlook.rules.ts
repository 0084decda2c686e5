import type { MajorityRule } from "../../conference/rule-sets/rule-set.rules.js";
import { Outlook } from "../ballot.enums.js";
import { isAdopted, type Tally } from "../majority.rules.js";

/** What a viewer may know about an open ballot. */
export interface VisibleBallot {
  readonly majority: MajorityRule;
  readonly members: number;
  /** The current votes; null if the viewer may not see them. */
  readonly tally: Tally | null;
  readonly eligible: number;
  /** How many delegations may still be added to the ballot. */
  readonly admissible: number;
  /** Whether recorded votes may still be changed. */
  readonly changeable: boolean;
}

const NO_VOTES: Tally = { for: 0, against: 0, abstain: 0 };

/**
 * Returns whether the result of an open ballot is already certain. Votes for always help a majority and votes against
 * never do, so it is enough to check two cases: all remaining delegations vote for, or all vote against. Votes that may
 * still change or that the viewer may not see are treated as not cast. So the result does not reveal them and can never
 * turn out wrong.
 */
export function outlookOf({ majority, members, tally, eligible, admissible, changeable }: VisibleBallot): Outlook {
  const known = changeable ? NO_VOTES : (tally ?? NO_VOTES);
  const left = eligible + admissible - known.for - known.against - known.abstain;
  // Delegations that vote count as present, so both cases have the highest possible presence.
  const counts = { members, present: eligible + admissible };
  if (isAdopted(majority, { ...counts, tally: { ...known, against: known.against + left } })) return Outlook.DECIDED;
  if (!isAdopted(majority, { ...counts, tally: { ...known, for: known.for + left } })) return Outlook.IMPOSSIBLE;
  return Outlook.OPEN;
}
