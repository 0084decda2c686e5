import "./ballot.css";
import type { BallotFieldsFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../forms/action.js";
import { Icon } from "../icon.js";
import { type NamedSeat, useDelegationNames } from "../round-table/use-delegation-names.js";
import { turnoutOf, turnoutSentence } from "./turnout.js";

interface StandingProps {
  readonly ballot: BallotFieldsFragment & {
    readonly objections: readonly { readonly delegation: { readonly id: string } }[];
  };
  readonly seats: readonly (NamedSeat & {
    readonly isPresent: boolean;
    readonly delegation: { readonly kind: string };
  })[];
}

/**
 * How a ballot in a list stands, in one line: who has objected, how many have voted, or the announced result. An open consensus
 * has nothing to say.
 */
export function Standing({ ballot, seats }: StandingProps) {
  const objectorIds = ballot.objections.map(({ delegation }) => delegation.id);
  const names = useDelegationNames(seats, objectorIds);
  const { decision, declaredAt, mode } = ballot;
  if (ballot.state === "ANNULLED") return <p className="standing">{t("outcome.ANNULLED")}</p>;
  if (objectorIds.length > 0)
    return (
      <p className="standing" data-outcome="NO_CONSENSUS">
        <Icon name="warning" /> <b>{t("outcome.NO_CONSENSUS")}.</b>{" "}
        {t("endorse.objectedBy", { names: list(objectorIds.map((id) => names.get(id) ?? "…")) })}
      </p>
    );
  if (!decision || !declaredAt)
    return mode !== "CONSENSUS" && <p className="standing number">{turnoutSentence(turnoutOf(ballot, seats))}</p>;
  const isAdopted = decision.outcome === "ADOPTED";
  const how =
    mode === "CONSENSUS" ? isAdopted && t("ending.consensus") : decision.tally && t("endorse.tally", decision.tally);
  return (
    <p className="standing" data-outcome={decision.outcome}>
      <Icon name={isAdopted ? "check" : "warning"} /> <b>{enumLabel("outcome", decision.outcome)}.</b> {how}
    </p>
  );
}
