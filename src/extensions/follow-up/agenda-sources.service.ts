import { type EntityManager, In } from "typeorm";
import { requireVersion } from "../../domain/require-seen.js";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Consultation } from "../consultation/consultation.entity.js";
import { AgendaSource, Theme } from "../consultation/theme.entity.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { AgendaChangedEvent } from "../../domain/programme/programme.events.js";
import { lockRow, requireChair, requireNotOver } from "../../domain/round-table/access.js";
import { AgendaItem } from "../../domain/round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../../domain/round-table/round-table.entity.js";
import { AgendaConclusion } from "./agenda-conclusion.entity.js";
import type { SetAgendaItemSourcesInput } from "./agenda-sources.inputs.js";
import { earlierConclusionsOf } from "../../domain/conclusions/earlier-conclusions.js";

/** The themes and earlier conclusions from which agenda items originate. */
export class AgendaSourcesService {
  constructor(private readonly transactions: Transactions) {}

  /** Sets where an agenda item comes from. This is a change of the agenda. */
  set(viewer: Viewer, input: SetAgendaItemSourcesInput): Promise<AgendaItem> {
    const agendaItemId = requireId(input.agendaItemId);
    const themeIds = input.themeIds?.map(requireId) ?? [];
    const conclusionIds = input.conclusionIds?.map(requireId) ?? null;
    requireDistinct("themeIds", themeIds, "Name each theme only once.");
    requireDistinct("conclusionIds", conclusionIds ?? [], "Name each conclusion only once.");
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      requireChair(admission, "Setting the sources of an agenda item");
      requireNotOver(roundTable);
      const { id: roundTableId, agendaVersion } = roundTable;
      requireVersion(input.expectedVersion, agendaVersion, [{ id: roundTableId }]);
      if ((await countShownThemes(tx, roundTable, themeIds)) < themeIds.length) refuse(new NotFound());
      if (input.themeIds) await tx.delete(AgendaSource, { agendaItemId });
      if (themeIds.length > 0)
        await tx.insert(
          AgendaSource,
          themeIds.map((themeId) => ({ agendaItemId, themeId })),
        );
      if (conclusionIds) await replaceConclusions(tx, roundTable, agendaItemId, conclusionIds);
      await tx.update(RoundTable, { id: roundTableId }, { agendaVersion: agendaVersion + 1 });
      tx.publish(AgendaChangedEvent, roundTableId, {});
      return item;
    });
  }
}

/** Throws `NotFound` if one of them is not a conclusion of an earlier conference. */
async function replaceConclusions(
  tx: EntityManager,
  { conferenceId }: RoundTable,
  agendaItemId: string,
  conclusionIds: readonly string[],
): Promise<void> {
  const [earlier] = await earlierConclusionsOf({ read: (work) => work(tx) }, [conferenceId]);
  if (!conclusionIds.every((id) => earlier!.some((one) => one.id === id))) refuse(new NotFound());
  await tx.delete(AgendaConclusion, { agendaItemId });
  if (conclusionIds.length > 0)
    await tx.insert(
      AgendaConclusion,
      conclusionIds.map((recommendationId) => ({ agendaItemId, recommendationId })),
    );
}

/** Counts the themes among these that all participants of the conference can see. */
async function countShownThemes(
  tx: EntityManager,
  { conferenceId }: RoundTable,
  themeIds: readonly string[],
): Promise<number> {
  const themes = await tx.findBy(Theme, { id: In([...themeIds]) });
  const consultations = await tx.findBy(Consultation, { id: In(themes.map(({ consultationId }) => consultationId)) });
  const published = consultations.filter((one) => one.conferenceId === conferenceId && one.publishedAt !== null);
  return themes.filter(
    ({ groups, consultationId }) => groups.length > 0 && published.some(({ id }) => id === consultationId),
  ).length;
}
