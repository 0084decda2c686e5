import type { Context } from "../../../platform/graphql/context.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import type { Wording } from "../wording.js";
import type { SummarySentence } from "./summary-record.types.js";

export type TimedSentence = SummarySentence & { readonly at: Date };

export async function delegationName(context: Context, wording: Wording, delegationId: string): Promise<string> {
  const { countryNames, organisation } = (await context.load(delegationById, delegationId))!;
  return organisation ?? countryNames![wording.language]!;
}
