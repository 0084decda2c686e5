import type { Context } from "../../../platform/graphql/context.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { type RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import type { Wording } from "../wording.js";
import { roundTablesBesidePlenary } from "./summary-record.loaders.js";
import type { SummarySentence } from "./summary-record.types.js";

export type TimedSentence = SummarySentence & { readonly at: Date };

export async function delegationName(context: Context, wording: Wording, delegationId: string): Promise<string> {
  const { countryNames, organisation } = (await context.load(delegationById, delegationId))!;
  return organisation ?? countryNames![wording.language]!;
}

/** A single round table is stored as a plenary, but its people know it as one only once it has regions or panels. */
export async function bodyName(context: Context, wording: Wording, roundTable: RoundTable): Promise<string> {
  const isPlenary =
    roundTable.kind === RoundTableKind.PLENARY &&
    (await context.load(roundTablesBesidePlenary, roundTable.conferenceId)).length > 0;
  return wording.text(isPlenary ? "body.plenary" : "body.roundTable");
}
