// Covers: domain/breakout/ domain/corrigenda/ domain/drafting/ features/corrigenda/ features/corrections/
// Covers: features/drafting/ pages/facilitator/text/
import { afterAll, beforeAll, it } from "@jest/globals";
import { DraftingRoundTable } from "./drafting-round-table.js";
import { describeInBrowser, openEnvironment, type TestEnvironment } from "./environment.js";
import { playBreakout } from "./slips/breakout.js";
import { playDrafting } from "./slips/drafting.js";
import { playTexts } from "./slips/texts.js";
import { playTranslations } from "./slips/translations.js";

describeInBrowser("a sitting with slips", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("mends each in a few clicks, on the record", async () => {
    const sitting = { environment, room: await DraftingRoundTable.open(environment) };
    await playBreakout(sitting);
    await playDrafting(sitting);
    await playTexts(sitting);
    await playTranslations(sitting);
  }, 600_000);
});
