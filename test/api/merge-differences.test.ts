import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { agree, replaceWords } from "../support/drafting.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward, openRegions, propose, type Regions } from "../support/plenary.js";
import { useServer } from "../support/server.js";
import { structured } from "../support/structured-text.js";
import { recommendationOf } from "../support/texts.js";
import { signInViewers } from "../support/viewers.js";

const server = useServer();
let regions: Regions;
let plenary: OpenRoundTable;
let observer: Client;
beforeAll(async () => {
  const viewers = await signInViewers(server, { africanDelegations: 2 });
  regions = await openRegions(viewers.conference);
  plenary = await openRoundTable(viewers.conference, "plenary", ["head-zm", "head-ke", "head-ca"]);
  observer = viewers.as["observer of the plenary"];
});

const FIELDS = `isFromMerge originRegions { name }
  amendments { mergeDifference { hasOtherFigures keptRegions { name } proposedRegions { name } } }`;
const [AFRICA, AMERICAS] = [{ name: "Africa" }, { name: "Americas" }];

async function sentBy(region: "africa" | "americas", ...lines: string[]): Promise<string> {
  const head = region === "africa" ? "head-zm" : "head-ca";
  const id = await propose(regions[region], head, { title: "Answers", paragraphs: structured(...lines) });
  await adopt(regions[region], id);
  return forward(regions, regions[region], id);
}

/** Keeps the first text, and offers each paragraph of the second one instead of that in the same place. */
async function merge(...recommendationIds: [string, string]): Promise<string> {
  const [kept, others] = await Promise.all(
    recommendationIds.map(async (id): Promise<string[]> => {
      const text = await recommendationOf(plenary.chair, id, "currentVersion { paragraphs { paragraphId } }");
      return text.currentVersion.paragraphs.map(({ paragraphId }: any) => paragraphId);
    }),
  );
  const alternatives = others!.map((paragraphId, index) => ({ paragraphId, insteadOfId: kept![index] }));
  const input = {
    agendaItemId: plenary.agendaItemId,
    title: "Answers",
    recommendationIds,
    paragraphIds: kept,
    alternatives,
  };
  return (await plenary.chair.mutate("mergeRecommendations", input, "recommendation { id }")).recommendation.id;
}

it("tells the whole plenary from which regions the wordings come, and whether their figures differ", async () => {
  const americas = await sentBy("americas", "Answer in 72 hours.", "Keep data for 6 weeks.", "Use one form.");
  const africa = await sentBy("africa", "Answer in 48 hours.", "Keep data for 6 months.", "Use a single form.");
  expect(await recommendationOf(observer, africa, FIELDS)).toMatchObject({
    isFromMerge: false,
    originRegions: [AFRICA],
  });
  expect(await recommendationOf(observer, await merge(africa, americas), FIELDS)).toEqual({
    isFromMerge: true,
    originRegions: [AFRICA, AMERICAS],
    amendments: [true, true, false].map((hasOtherFigures) => ({
      mergeDifference: { hasOtherFigures, keptRegions: [AFRICA], proposedRegions: [AMERICAS] },
    })),
  });
});

it("names no region for a text of the plenary, and no difference for a later amendment of the chair", async () => {
  const own = await propose(plenary, "head-ke", { title: "Answers", text: "Answer in 24 hours." });
  const id = await merge(await sentBy("africa", "Answer in 48 hours."), own);
  await replaceWords(plenary.chair, id, "48", "36", { isChairsProposal: true });
  expect((await recommendationOf(observer, id, FIELDS)).amendments).toEqual([
    { mergeDifference: { hasOtherFigures: true, keptRegions: [AFRICA], proposedRegions: [] } },
    { mergeDifference: null },
  ]);
});

it("no longer names a region for the words in the text once the plenary has changed them", async () => {
  const id = await merge(
    await sentBy("africa", "Answer in 48 hours."),
    await sentBy("americas", "Answer in 72 hours."),
  );
  await agree(plenary.chair, await replaceWords(plenary.heads.get("head-ke")!, id, "48", "36"));
  const [{ mergeDifference }] = (await recommendationOf(observer, id, FIELDS)).amendments;
  expect(mergeDifference).toMatchObject({ keptRegions: [], proposedRegions: [AMERICAS] });
});
