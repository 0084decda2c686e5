import { afterAll, beforeAll, it } from "@jest/globals";
import { mkdirSync } from "node:fs";
import { DraftingRoundTable } from "./drafting-round-table.js";
import { describeInBrowser, expectAccessible, expectNoSidewaysScroll, openEnvironment } from "./environment.js";
describeInBrowser("shots", () => {
  let environment: any, room: any;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
    mkdirSync("/tmp/shots/lead", { recursive: true });
  }, 200000);
  afterAll(() => environment?.close());
  it("takes", async () => {
    await room.nextText();
    const a = await room.replace("ml", 6, "Urges", "Invites");
    const b = await room.replace("ke", 6, "six months", "three months");
    await room.replace("gh", 6, "six months", "six weeks");
    await room.takePositions(a, "SUPPORT", ["sn", "zm", "ke", "gh", "ao"]);
    await room.takePositions(b, "OPPOSE", ["sn", "zm"]);
    const pages: any = {};
    for (const language of ["en", "ar"])
      pages[language] = (
        await room.table.visit("demo-facilitator-africa", { width: 1366, height: 768, language })
      ).page;
    const problems: string[] = [];
    const shot = async (name: string, ready: string, act?: any, undo?: any) => {
      for (const [language, page] of Object.entries<any>(pages)) {
        await page.setViewportSize({ width: 1366, height: 768 });
        await act?.(page);
        await page.locator(ready).first().waitFor();
        for (const width of [1366, 1024, 390]) {
          await page.setViewportSize({ width, height: 768 });
          await page.waitForTimeout(400);
          await page.locator(".in-focus").evaluateAll((all: any) => all[0]?.scrollIntoView({ block: "center" }));
          await page.screenshot({ path: `/tmp/shots/lead/${name}-${language}-${width}.png` });
          await expectNoSidewaysScroll(page, name).catch((e: any) => problems.push(e.message));
          if (width !== 1024 && language === "en")
            await expectAccessible(page, name).catch((e: any) => problems.push(name + e.message.slice(0, 900)));
        }
        await page.setViewportSize({ width: 1366, height: 768 });
        await undo?.(page);
      }
    };
    const esc = (p: any) => p.keyboard.press("Escape");
    const menu = (p: any) => p.click(".other-steps summary");
    await shot("text", ".change");
    await shot("menu", ".other-steps [role=group]", menu, esc);
    await shot(
      "close",
      "dialog[open] .unfinished",
      async (p: any) => {
        await menu(p);
        await p.locator(".other-steps button").last().click();
      },
      esc,
    );
    await room.focus(6);
    await shot("rows", ".row-steps button");
    await shot("ask", "dialog[open] .straw-ready", (p: any) => p.click(".in-focus .ask-about"), esc);
    await room.table.asChair("openStrawPoll", { agendaItemId: room.table.itemId });
    await shot("poll", ".straw-panel");
    const { id, chair } = room.table.demo;
    const { seats, openStrawPoll } = (
      await chair.send(`{ roundTable(id: "${id}") { openStrawPoll { id } seats { delegation { id } } } }`)
    ).data.roundTable;
    await room.table.asChair("closeStrawPoll", { strawPollId: openStrawPoll.id });
    await room.table.asChair("callAttendance", {
      roundTableId: id,
      entries: seats.slice(10).map((s: any) => ({ delegationId: s.delegation.id, isPresent: false })),
    });
    await shot("obstacle", ".obstacle");
    await room.table.asChair("endFocus", { roundTableId: id });
    await shot("item", "main .notice", (p: any) => p.locator(".agenda .item > .item-button").first().click());
    console.info(problems.join("\n"));
  }, 500000);
});
