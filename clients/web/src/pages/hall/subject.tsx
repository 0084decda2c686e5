import { Pieces } from "../../parts/text/pieces.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { delegationNameIn, Multilingual } from "../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../features/hall/pagination.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import type { HallBallot } from "./scene.js";
import { separatedLines } from "../../parts/ballot/separated-lines.js";

/** What the ballot is about: "Amendment A.2, by Angola". */
export function Headline({
  ballot: { amendment, motion },
  roundTable,
}: {
  readonly ballot: HallBallot;
  readonly roundTable: HallRoundTable;
}) {
  if (!amendment)
    return <Multilingual text={({ t }) => t(motion ? `motion.question.${motion.kind}` : "hall.wholeText")} />;
  return (
    <Multilingual
      text={({ t, language }) =>
        t("ballot.amendment", {
          number: numberOf(amendment),
          name: amendment.proposedBy.isChair
            ? t("name.chair")
            : delegationNameIn(language, roundTable, amendment.proposedBy.id),
        })
      }
    />
  );
}

/** The font size in rem is `area` divided by the square root of the length, within these bounds. What does not fit is shown in pages. */
const SIZES = { largest: 2.75, smallest: 1.6, area: 33 };
/** Longer paragraphs are shortened between the changes, so that every change is visible. */
const MAX_LENGTH = 350;
const KEPT = 60;

/** The paragraph with its change, the paragraphs of a separate vote, or the title of the text. */
export function Passage({ ballot }: { readonly ballot: HallBallot }) {
  const { amendment, recommendation } = ballot;
  const pieces = amendment ? shortened(amendment.pieces) : [];
  const words = separatedLines(ballot) ?? recommendation.title;
  const length = ballot.motion ? words.length : lengthOf(pieces);
  const size = Math.max(SIZES.smallest, Math.min(SIZES.largest, SIZES.area / Math.sqrt(length)));
  const { box, page, pages } = usePagination(ballot.id + length);
  return (
    <>
      <div className="hall-passage" dir="auto" style={{ fontSize: `${size}rem` }}>
        <div ref={box}>{amendment ? <Pieces pieces={pieces} /> : words}</div>
      </div>
      {pages > 1 && <PageNumber page={page} pages={pages} />}
    </>
  );
}

type TextPieces = NonNullable<HallBallot["amendment"]>["pieces"];

const lengthOf = (pieces: TextPieces): number => pieces.reduce((sum, { text }) => sum + text.length, 0);

function shortened(pieces: TextPieces): TextPieces {
  if (lengthOf(pieces) <= MAX_LENGTH) return pieces;
  return pieces.map((piece, index) => {
    if (piece.op !== "EQUAL" || piece.text.length <= 2 * KEPT) return piece;
    const start = index === 0 ? "" : piece.text.slice(0, KEPT);
    const end = index === pieces.length - 1 ? "" : piece.text.slice(-KEPT);
    return { ...piece, text: `${start} … ${end}` };
  });
}
