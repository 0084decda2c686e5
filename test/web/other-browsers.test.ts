// Covers: clients/sdk/ features/pasting/
import { beforeAll, expect, it } from "@jest/globals";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { type DelegateRoundTable, openDelegateRoundTable, voteOf } from "./delegate-round-table.js";
import { demoRoundTableId, expectValue } from "./environment.js";
import { openNetwork } from "./network.js";
import { describeIn, FIREFOX, WEBKIT, type WebDriver } from "./webdriver.js";

const server = useServer({ DEMO: "on" });
let roundTable: DelegateRoundTable;
beforeAll(async () => {
  roundTable = await openDelegateRoundTable({
    client: (code) => server.signIn(code),
    roundTableId: async (code) => demoRoundTableId(await server.signIn("demo-secretariat"), code),
  });
});

for (const kind of [FIREFOX, WEBKIT]) {
  describeIn(kind, "the delegate page", {}, (started) => {
    let browser: WebDriver;
    beforeAll(() => void (browser = started()));

    it.each(["with", "without"])("shows a ballot when it opens, and votes, %s WebSockets", async (how) => {
      const network = await openNetwork(Number(new URL(server.url).port));
      if (how === "without") network.blockWebSockets("strip");
      let ballotId: string | undefined;
      try {
        await browser.visit(`${network.origin}/en${roundTable.path}#code=demo-delegate-zm`);
        await browser.find(".connection[data-phase=live]");
        ballotId = await roundTable.openBallot();
        await browser.click(".choice[data-mark=AGAINST]:has(input:enabled)");
        await browser.click(".slip-send button[type=submit]:enabled");
        await browser.find(".recorded[data-mark=AGAINST]");
        expect(await voteOf(roundTable, ballotId)).toBe("AGAINST");
      } finally {
        await network.close();
        if (ballotId) await roundTable.cancelBallot(ballotId);
      }
    });

    it("pastes a list without its struck words, and undoes that", async () => {
      const untranslated = { agendaItemId: roundTable.itemId, title: "Boats", text: "Decides to act." };
      const kenya = await server.signIn("demo-delegate-ke");
      await expectSuccess(kenya.mutate("proposeRecommendation", untranslated));
      await expectSuccess(kenya.mutate("setReadingLanguage", { roundTableId: roundTable.id, locale: "FR" }));
      await browser.visit(`data:text/html,<p>The Meeting,</p><ol>${"<li>Decides <s>not</s> to act;".repeat(12)}</ol>`);
      await browser.click("p");
      for (const letter of "ac") await browser.pressControl(letter);
      await browser.visit(`${new URL(server.url).origin}/en/desk/${roundTable.id}#code=demo-secretariat`);
      await browser.click("textarea");
      const value = () => browser.evaluate("document.activeElement.value");
      const before = await value();
      for (const letter of "av") await browser.pressControl(letter);
      await browser.find(".paste-note");
      const items = Array.from({ length: 12 }, (_none, index) => `${index + 1}. Decides to act;`);
      expect(await value()).toBe(["The Meeting,", ...items].join("\n\n"));
      // WebKitGTK leaves Ctrl+Z to the program around it.
      await browser.evaluate(`document.execCommand("undo")`);
      await expectValue(value, before);
    });

    it("unpacks a compressed text for drafting", async () => {
      const { chair, itemId, id, path } = roundTable;
      const text = Array.from({ length: 30 }, (_none, index) => `Urges bureau ${index} to report every year;`).join(
        "\n\n",
      );
      const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
      const kenya = await server.signIn("demo-delegate-ke");
      const { recommendation } = await expectSuccess(
        kenya.mutate("proposeRecommendation", { agendaItemId: itemId, title: kind.name, text }, fields),
      );
      const focus = { recommendationId: recommendation.id, ...recommendation.currentVersion.paragraphs[0] };
      await expectSuccess(chair.mutate("focusParagraph", focus));
      try {
        await browser.visit(`${new URL(server.url).origin}/en${path}#code=demo-delegate-zm`);
        expect(await browser.find(".drafting-sheet .drafting-on-screens")).toBeDefined();
      } finally {
        await chair.mutate("endFocus", { roundTableId: id });
      }
    });
  });
}
