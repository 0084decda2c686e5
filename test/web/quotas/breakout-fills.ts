import { createTopic, openBreakout, openRanking, postIdea } from "../../support/breakout.js";
import { expectSuccess } from "../../support/presentation.js";
import { copiedId, copyRows } from "../../support/quotas.js";
import type { Fill } from "./fills.js";
import type { Scene } from "./scene.js";

const post = ({ head, ids }: Scene, country: string) =>
  head(country).mutate("postIdea", {
    breakoutId: ids["breakout"],
    kind: "CHALLENGE",
    body: "Long. ".repeat(83),
    locale: "EN",
  });

/** Copies an idea until the breakout has `total`. `delegation`: SQL for the delegation of the copies. */
async function fillWithIdeas({ server, ids }: Scene, total: number, delegation: string): Promise<void> {
  const [{ count }] = await server.sql("SELECT posted_count AS count FROM breakout WHERE id = $1", [ids["breakout"]]);
  const range = [count + 1, total] as const;
  await copyRows(server, "idea", `r.id = '${ids["idea"]}'`, range, { id: copiedId("r.id"), delegation_id: delegation });
  await copyRows(server, "idea_wording", `r.idea_id = '${ids["idea"]}'`, range, {
    id: copiedId("r.id"),
    idea_id: copiedId("r.idea_id"),
  });
  await server.sql("UPDATE breakout SET posted_count = $2 WHERE id = $1", [ids["breakout"], total]);
}

export const BREAKOUT_FILLS: Readonly<Record<string, Fill>> = {
  "ideas of a delegation on an agenda item, with withdrawn ones": {
    pages: [],
    async fill(scene, limit) {
      const { ids } = scene;
      ids["breakout"] = await openBreakout(scene.chair, scene.plenary.agendaItemId);
      ids["idea"] = await postIdea(scene.head("zm"), ids["breakout"], "Long. ".repeat(83));
      await fillWithIdeas(scene, limit - 1, "r.delegation_id");
      return () => post(scene, "zm");
    },
  },
  "ideas on an agenda item, with withdrawn ones": {
    pages: [],
    async fill(scene, limit) {
      await fillWithIdeas(scene, limit - 1, `'${scene.delegations.get("gh")!.id}'`);
      return () => post(scene, "ke");
    },
  },
  "topics of an agenda item": {
    pages: ["board", "ideas"],
    async fill({ chair, ids }, limit) {
      for (let n = 1; n < limit; n++) await createTopic(chair, ids["breakout"]!, `Topic ${n}`);
      return () => chair.mutate("createIdeaTopic", { breakoutId: ids["breakout"], title: "Last", locale: "EN" });
    },
  },
  "agenda items on which a round table reports to the plenary, without those of splits": {
    pages: [],
    async fill({ server, conference, chair: plenaryChair, ids }, limit) {
      await expectSuccess(plenaryChair.mutate("closeBreakout", { breakoutId: ids["breakout"] }));
      const chair = await conference.as("facilitator-africa");
      const items = await server.sql("SELECT id FROM agenda_item WHERE round_table_id = $1", [
        conference.roundTableIds.get("africa"),
      ]);
      const report = async () => {
        const breakoutId = await openBreakout(chair, items.pop()!.id);
        for (let n = 1; n <= 50; n++) await createTopic(chair, breakoutId, `Topic ${n}`);
        const rankingId = await openRanking(chair, breakoutId);
        await expectSuccess(chair.mutate("closeRanking", { rankingId }));
        return chair.mutate("reportPriorities", { rankingId });
      };
      for (let n = 1; n < limit; n++) await expectSuccess(report());
      return report;
    },
  },
  "rows that the secretariat arranges in a table of priorities": {
    pages: ["record"],
    async fill({ secretariat, plenary }, limit) {
      const create = () => secretariat.mutate("createPriorityRow", { roundTableId: plenary.id, title: "Row" });
      for (let n = 1; n < limit; n++) await expectSuccess(create());
      return create;
    },
  },
};
