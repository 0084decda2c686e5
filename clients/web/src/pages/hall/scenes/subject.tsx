import type { ComponentProps } from "react";
import type { Language } from "../../../messages/messages.js";
import { MeaningOfVotes } from "../../../parts/ballot/meaning-of-votes.js";
import { Pieces } from "../../../parts/text/pieces.js";
import { numberOf } from "../../../parts/text/voting-order.js";
import { Multilingual, useDelegationName, useHallLanguages } from "../../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import type { HallBallot } from "./scene.js";
import { separatedLines } from "../../../parts/ballot/separated-lines.js";

/** What the ballot is about: "Amendment A.2, by Angola". */
export function Headline({
  ballot: { amendment, motion },
  roundTable,
}: {
  readonly ballot: HallBallot;
  readonly roundTable: HallRoundTable;
}) {
  const nameIn = useDelegationName(roundTable, amendment?.proposedBy.isChair ? undefined : amendment?.proposedBy.id);
  if (!amendment)
    return <Multilingual text={({ t }) => t(motion ? `motion.question.${motion.kind}` : "hall.wholeText")} />;
  const regionsIn = (language: Language): string | undefined =>
    amendment.mergeDifference?.proposedRegions
      .map(({ name, names }) => names.find(({ locale }) => locale.toLowerCase() === language)?.name ?? name)
      .join(" · ");
  return (
    <Multilingual
      text={({ t, language }) =>
        t("ballot.amendment", {
          number: numberOf(amendment),
          name: amendment.proposedBy.isChair ? regionsIn(language) || t("name.chair") : nameIn(language),
        })
      }
    />
  );
}

/** The font size in rem is `area` divided by the square root of the length, within these bounds. What does not fit is shown in pages. */
const SIZES = { largest: 2.75, smallest: 1.6, area: 33 };
/** How much a letter of a further language counts, which is smaller. */
const FURTHER = 0.7;
/** Longer paragraphs are shortened between the changes, so that every change is visible. */
const MAX_LENGTH = 350;
const KEPT = 60;

/** The paragraph with its change or the title of the text, in each language that has it; or the paragraphs of a separate vote. */
export function Passage({ ballot }: { readonly ballot: HallBallot }) {
  const languages = useHallLanguages().map(({ language }) => language);
  const wordings = wordingsOf(ballot, languages).map((pieces) => (ballot.amendment ? shortened(pieces) : pieces));
  const length = wordings.reduce((sum, pieces, place) => sum + lengthOf(pieces) * (place === 0 ? 1 : FURTHER), 0);
  const size = Math.max(SIZES.smallest, Math.min(SIZES.largest, SIZES.area / Math.sqrt(length)));
  const { box, page, pages } = usePagination(ballot.id + length);
  return (
    <>
      <div className="hall-passage" style={{ fontSize: `${size}rem` }}>
        <div ref={box}>
          {wordings.map((pieces, place) => (
            <p key={place} className={place === 0 ? undefined : "hall-further"} dir="auto">
              <Pieces pieces={pieces} />
            </p>
          ))}
        </div>
      </div>
      {pages > 1 && <PageNumber page={page} pages={pages} />}
      <MeaningOfVotes ballot={ballot} pieces={ballot.amendment?.[languages[0]!]?.pieces} />
    </>
  );
}

/** In the order of the languages. The original stands for those that lack a translation, once. */
function wordingsOf(ballot: HallBallot, languages: readonly Language[]): TextPieces[] {
  const { amendment, recommendation } = ballot;
  if (amendment) return [...new Set(languages.map((one) => amendment[one]?.pieces ?? amendment.pieces))];
  const lines = separatedLines(ballot);
  return [...new Set(languages.map((one) => lines ?? recommendation[one]))].map((text) => [{ op: "EQUAL", text }]);
}

type TextPieces = ComponentProps<typeof Pieces>["pieces"];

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
