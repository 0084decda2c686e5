import type { Context } from "../../platform/graphql/context.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import type { Ballot } from "../ballot/ballot.entity.js";
import { BallotMode } from "../ballot/ballot.enums.js";
import { Agreement } from "./agreement.entity.js";

const agreementOf = rowBy(Agreement, "ballotId");

export async function isAgreement(context: Context, { id, mode, amendmentId }: Ballot): Promise<boolean> {
  return mode === BallotMode.CONSENSUS && amendmentId !== null && (await context.load(agreementOf, id)) !== null;
}
