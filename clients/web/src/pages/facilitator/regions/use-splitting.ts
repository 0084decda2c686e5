import { useState } from "react";
import { SecretariatAppointDocument } from "../../../api/generated/secretariat.js";
import { MoveToRegionDocument, SplitIntoRegionsDocument } from "../../../api/generated/split-dialog.js";
import type { SplitByRegionInput } from "../../../api/generated/types.js";
import { useNewQuestion } from "../../../features/breakout/board/board-question.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { type Person, type Plan, regionsInput } from "./plan.js";

/** What the regions keep from an earlier split of the item. The first idea fixes the question, and whether names are hidden. */
export interface EarlierSplit {
  readonly hasIdeas: boolean;
  readonly question?: string | null;
  readonly hidesNames?: boolean;
}

/** A lead can be appointed only when the split has created the round table of the region. */
export interface NewLead {
  readonly person: Person;
  readonly roundTableId: string;
}

interface Splitting {
  /** Resolves to the leads to appoint if the regions meet as asked, and then stays busy. Otherwise it resolves to null. */
  readonly split: (plan: Plan, times: Pick<SplitByRegionInput, "plan" | "minutes">) => Promise<NewLead[] | null>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

export function useSplitting(agendaItemId: string, { hasIdeas, hidesNames }: EarlierSplit): Splitting {
  const { question, language, names } = useNewQuestion(hidesNames);
  const [moving, splitting] = [useAction(MoveToRegionDocument), useAction(SplitIntoRegionsDocument)];
  const [isBusy, setBusy] = useState(false);
  const [hasMoved, setMoved] = useState(false);
  const send: Splitting["split"] = async (plan, times) => {
    for (const input of plan.moved) {
      if ((await moving.run({ input }))?.kind !== "done") return null;
      setMoved(true);
    }
    const asked = hasIdeas ? "" : question.text.trim();
    const input = {
      agendaItemId,
      regions: regionsInput(plan),
      ...(asked && { question: asked, locale: language.locale }),
      hidesNames: hasIdeas ? null : names.text === "hidden",
      ...times,
    };
    const outcome = await splitting.run({ input });
    if (outcome?.kind !== "done") return null;
    // The request also succeeds if that of a colleague has arrived a moment earlier.
    const copies = outcome.success.agendaItem.regionalItems.filter(({ roundTable }) => roundTable.splitItem);
    if (input.hidesNames !== null && copies[0]?.breakout?.hidesNames !== input.hidesNames) return null;
    for (const field of [question, language, names]) field.remove();
    const leads = plan.meeting
      .flatMap(({ newLead }) => newLead ?? [])
      .map((person) => ({
        person,
        roundTableId: copies.find(({ roundTable }) =>
          roundTable.region?.delegations.some(({ id }) => id === person.delegation.id),
        )?.roundTable.id,
      }));
    return leads.every((lead): lead is NewLead => lead.roundTableId !== undefined) ? leads : null;
  };
  const split: Splitting["split"] = async (plan, times) => {
    setBusy(true);
    const leads = await send(plan, times);
    if (!leads) setBusy(false);
    return leads;
  };
  const problem = moving.problem ?? splitting.problem;
  return { split, isBusy, problem: problem && hasMoved ? `${problem} ${t("split.movesStay")}` : problem };
}

export interface FailedLead extends NewLead {
  readonly message: string;
}

/** Returns a function that appoints leads, and resolves to those for whom that has failed. */
export function useAppointing(): (leads: readonly NewLead[]) => Promise<FailedLead[]> {
  const send = useSend();
  return async (leads) => {
    const failed: FailedLead[] = [];
    for (const { person, roundTableId } of leads) {
      const input = { roundTableId, participationId: person.id, role: "VICE_CHAIR" } as const;
      const outcome = await send(SecretariatAppointDocument, { input });
      if (outcome.kind !== "done") failed.push({ person, roundTableId, message: outcome.message });
    }
    return failed;
  };
}
