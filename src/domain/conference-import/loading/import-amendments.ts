import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentKind, AmendmentState } from "../../recommendation/amendments/amendment.enums.js";
import { proposedEdits } from "../../recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../../recommendation/amendments/change.rules.js";
import { applyEdits } from "../../recommendation/amendments/word-edits.rules.js";
import type { ConferenceFile } from "../file/conference-file.rules.js";

type FileAmendments = ConferenceFile["roundTables"][number]["agenda"][number]["recommendations"][number]["amendments"];

/** Returns the rows of the amendments to a text, each of which gives one paragraph a new wording. */
export function amendmentRows(
  amendments: FileAmendments,
  recommendation: { readonly id: string; readonly roundTableId: string },
  paragraphs: readonly { readonly id: string; readonly text: string }[],
  delegations: ReadonlyMap<string, string>,
) {
  const changes: AmendmentChange[] = [];
  return amendments.map(({ proposedBy, paragraph, text }, index): Partial<Amendment> => {
    const [id, number] = [uuidv7(), index + 1];
    const { id: paragraphId, text: before } = paragraphs[paragraph - 1]!;
    const others = changes.filter((one) => one.paragraphId === paragraphId);
    const edits = proposedEdits(before, text, { number, parent: null }, others);
    const amended = applyEdits(before, edits);
    const change = { id, number, kind: AmendmentKind.REPLACE, paragraphId, edits, parentId: null };
    changes.push({ ...change, text: amended, place: null, paragraphKind: null, alternatives: [] });
    return {
      ...change,
      recommendationId: recommendation.id,
      roundTableId: recommendation.roundTableId,
      baseVersion: 1,
      text,
      amendedText: amended === text ? null : amended,
      state: AmendmentState.PROPOSED,
      proposedById: delegations.get(proposedBy)!,
      submittedById: null,
    };
  });
}
