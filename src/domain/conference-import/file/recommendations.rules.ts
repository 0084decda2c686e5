import {
  MAX_AMENDED_CHARACTERS,
  proposedEdits,
} from "../../recommendation/amendments/adoption/apply-amendment.rules.js";
import { MAX_PARAGRAPHS, splitText } from "../../recommendation/paragraphs.rules.js";
import { ParagraphKind } from "../../recommendation/paragraphs/paragraph.enums.js";
import { structureSentence } from "../../recommendation/structure.rules.js";
import { LANGUAGES } from "../../conference/countries/country-names.rules.js";
import type { LooseFile } from "./format.rules.js";
import { checkLanguages } from "./references.rules.js";
import { isObserver, seatedIndexes } from "./seats.rules.js";
import { checkUnique, type Findings, type Path, readableItems } from "../../conference/checks/problem.rules.js";
import { amendedWording, type FileText, readFileText } from "./read-file-text.rules.js";
import { DELEGATION } from "./sentences/people.rules.js";
import { RECOMMENDATION } from "./sentences/recommendations.rules.js";

type FileRoundTable = NonNullable<NonNullable<LooseFile["roundTables"]>[number]>;
type Item = NonNullable<NonNullable<FileRoundTable["agenda"]>[number]>;
type Recommendation = NonNullable<NonNullable<Item["recommendations"]>[number]>;

/** Checks the recommendations on the agenda of a round table: languages, state, proposer and sponsors. */
export function checkRecommendations(
  found: Findings,
  index: number,
  roundTable: FileRoundTable,
  file: LooseFile,
): void {
  for (const [at, { recommendations }] of readableItems(roundTable.agenda)) {
    for (const [nth, one] of readableItems(recommendations)) {
      const path = ["roundTables", index, "agenda", at, "recommendations", nth];
      checkTexts(found, path, one, file);
      checkLanguages(found, [...path, "titles"], one.titles ?? {}, file);
      if (LANGUAGES.some((language) => one.texts?.[language] !== undefined)) {
        const text = readFileText({ ...one, texts: one.texts! });
        checkStructure(found, path, one, text);
        checkAmendments(found, path, one, text);
      }
      if (one.state === "ADOPTED" && (file.state ?? "PLANNED") === "PLANNED") {
        found.add([...path, "state"], RECOMMENDATION.adoptedEarly, "CONFLICT");
      }
      checkSponsors(found, path, one, roundTable, file);
    }
  }
}

function checkSponsors(
  found: Findings,
  path: Path,
  one: Recommendation,
  roundTable: FileRoundTable,
  file: LooseFile,
): void {
  const { proposedBy } = one;
  const sponsors = readableItems(one.sponsors).map(([at, ref]) => [[...path, "sponsors", at], ref] as const);
  const proposer = [[...path, "proposedBy"], proposedBy] as const;
  checkUnique(found, [proposer, ...sponsors], RECOMMENDATION.sponsorRepeated);
  const amenders = readableItems(one.amendments).map(
    ([at, amendment]) => [[...path, "amendments", at, "proposedBy"], amendment.proposedBy] as const,
  );
  if (!file.delegations || !seatsAreReadable(roundTable)) return;
  const seated = new Set(seatedIndexes(file.delegations, roundTable));
  for (const [where, ref] of [proposer, ...sponsors, ...amenders]) {
    if (ref === undefined) continue;
    const position = file.delegations.findIndex((delegation) => delegation?.ref === ref);
    const delegation = file.delegations[position];
    if (!delegation) found.add(where, DELEGATION.unknown, "UNKNOWN_REFERENCE");
    else if (!seated.has(position)) found.add(where, RECOMMENDATION.sponsorWithoutSeat, "CONFLICT");
    else if (isObserver(delegation)) found.add(where, RECOMMENDATION.sponsorIsObserver, "CONFLICT");
  }
}

/**
 * Returns false if the seats are invalid, so that sponsors cannot be checked. The invalid seats are reported
 * elsewhere.
 */
function seatsAreReadable({ seats, region }: FileRoundTable): boolean {
  if (Array.isArray(seats)) return !seats.includes(undefined);
  return seats === "ALL" || (seats === "REGION" && region !== undefined);
}

/** `preambular` and `levels` must fit the paragraphs, of which all languages must then have the same number. */
function checkStructure(found: Findings, path: Path, { preambular, levels }: Recommendation, text: FileText): void {
  if (!preambular && !levels) return;
  const where = [...path, levels ? "levels" : "preambular"];
  if (!text.isDivided) {
    found.add(
      where,
      RECOMMENDATION.undivided({
        feature: levels ? RECOMMENDATION.levels : RECOMMENDATION.preamble,
        maximum: MAX_PARAGRAPHS,
      }),
      "CONFLICT",
    );
  } else if (text.count < (preambular ?? 0)) {
    found.add([...path, "preambular"], RECOMMENDATION.preambleTooLong, "UNKNOWN_REFERENCE");
  } else if (levels && levels.length !== text.count) {
    found.add(where, RECOMMENDATION.levelCount({ count: text.count }), "CONFLICT");
  } else if (levels) {
    const kindAt = (index: number): ParagraphKind =>
      index < (preambular ?? 0) ? ParagraphKind.PREAMBULAR : text.rows[index]!.kind;
    const problem = structureSentence(
      text.rows.map(({ level }, index) => ({ kind: kindAt(index), level: levels[index] ?? level })),
    );
    if (problem !== null) found.add(where, problem);
  }
}

/** Each amendment gives an existing paragraph another wording in the original language. */
function checkAmendments(found: Findings, path: Path, { amendments, state }: Recommendation, read: FileText): void {
  const original = read.languages[0]!.parts;
  const lengths = [...original, ...readableItems(amendments).map(([, { text = "" }]) => text)];
  if (amendments?.length && lengths.reduce((sum, { length }) => sum + length, 0) > MAX_AMENDED_CHARACTERS)
    found.add(
      [...path, "amendments"],
      RECOMMENDATION.amendedTooLong({ maximum: MAX_AMENDED_CHARACTERS }),
      "OUT_OF_RANGE",
    );
  for (const [at, { paragraph, text }] of readableItems(amendments)) {
    const where = [...path, "amendments", at];
    if (state !== undefined && state !== "PROPOSED") found.add(where, RECOMMENDATION.amendedNotProposed, "CONFLICT");
    else if (read.count > MAX_PARAGRAPHS)
      found.add(where, RECOMMENDATION.amendedTooManyParagraphs({ maximum: MAX_PARAGRAPHS }), "CONFLICT");
    else if (!read.isDivided) found.add(where, RECOMMENDATION.amendedUndivided, "CONFLICT");
    else if (paragraph === undefined || text === undefined) continue;
    else if (paragraph > original.length)
      found.add([...where, "paragraph"], RECOMMENDATION.unknownParagraph, "UNKNOWN_REFERENCE");
    else if (splitText(text).length > 1) found.add([...where, "text"], RECOMMENDATION.notOneParagraph);
    else if (
      proposedEdits(
        original[paragraph - 1]!,
        amendedWording(text, read.rows[paragraph - 1]!),
        { number: 1, parent: null },
        [],
      ).length === 0
    )
      found.add([...where, "text"], RECOMMENDATION.noChange);
  }
}

function checkTexts(found: Findings, path: Path, { texts }: Recommendation, file: LooseFile): void {
  if (!texts) return;
  if (Object.keys(texts).length === 0) {
    found.add([...path, "texts"], RECOMMENDATION.needsText, "MISSING");
  }
  checkLanguages(found, [...path, "texts"], texts, file);
}
