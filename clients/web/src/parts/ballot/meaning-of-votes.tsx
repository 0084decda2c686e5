import "./meaning-of-votes.css";
import type { BallotMode } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { type MergeDifference, wordingsOf } from "../text/merge-difference.js";
import { regionNames } from "../text/regions-of.js";
import { Mark } from "./mark.js";

type Pieces = Parameters<typeof wordingsOf>[0];

interface MeaningOfVotesProps {
  readonly ballot: {
    readonly mode: BallotMode;
    readonly amendment: { readonly pieces: Pieces; readonly mergeDifference: MergeDifference | null } | null;
  };
  /** The change in the reader's language, if it is translated. */
  readonly pieces: Pieces | null | undefined;
}

/** Says which wording Yes and No stand for, in a vote between two wordings of a merged text. Nothing for any other ballot. */
export function MeaningOfVotes({ ballot: { mode, amendment }, pieces }: MeaningOfVotesProps) {
  const difference = amendment?.mergeDifference;
  if (!difference || mode === "CONSENSUS") return null;
  const { kept, proposed } = wordingsOf(pieces ?? amendment.pieces);
  const sides = [
    ["FOR", proposed, difference.proposedRegions],
    ["AGAINST", kept, difference.keptRegions],
  ] as const;
  return (
    <dl className="meaning-of-votes">
      {sides.map(([choice, words, regions]) => (
        <div key={choice}>
          <dt>
            <Mark kind={choice} /> {t(`choice.${choice}`)}
          </dt>
          <dd>
            <bdi>{words}</bdi> <small>{regionNames(regions)}</small>
          </dd>
        </div>
      ))}
    </dl>
  );
}
