/** Asks the room about a paragraph of the text under discussion. */
export async function takeStrawPoll(camera, { countries, hall, facilitator, delegate, asChair, asDelegate }) {
  const ask = async (page) => {
    await page.locator(".paragraph-tools summary").last().click();
    await page.locator(".paragraph-tools .menu-card > :nth-last-child(2)").click();
    await page.locator(".straw-form").waitFor();
  };
  await camera.take("straw-poll-1-ask", { ...facilitator, act: ask });

  let strawPollId;
  // The dialog knows the paragraph and its version, so the poll is opened there.
  const askAndAnswer = async (page) => {
    if (strawPollId) return;
    await ask(page);
    const response = page.waitForResponse((one) => one.request().postData()?.includes("openStrawPoll(") ?? false);
    await page.locator("dialog .is-main").click();
    strawPollId = (await (await response).json()).data.openStrawPoll.strawPoll.id;
    for (const [index, country] of [...new Set(["zm", ...countries.slice(0, 30)])].entries())
      await asDelegate(country, "answerStrawPoll", { strawPollId, option: [1, 1, 2, 1, 3, 1, 2][index % 7] });
    await page.waitForTimeout(500);
  };
  await camera.take("straw-poll-2-facilitator", { ...facilitator, act: askAndAnswer });
  await camera.take("straw-poll-3-delegate", { ...delegate, ready: ".straw-poll" });
  await camera.take("straw-poll-4-hall", { ...hall, ready: ".straw-hall" });
  await asChair("closeStrawPoll", { strawPollId });
}
