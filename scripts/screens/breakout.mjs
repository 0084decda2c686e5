const PHONE_SIZES = [
  [360, 640],
  [390, 844],
  [1440, 900],
];
export const BOARD_SIZES = [
  [360, 800],
  [1024, 768],
  [1440, 900],
];

/** Invented topics: the title, the number of ideas, and the two with most support as country, kind, language, support and words. */
const TOPICS = [
  [
    "I-24/7 at border posts",
    7,
    "ke CHALLENGE EN 18 Many of our land posts cannot query I-24/7. They telephone the bureau, and travellers wait.",
    "sn GOOD_PRACTICE FR 11 Des kits mobiles à panneau solaire relient nos postes isolés.",
  ],
  [
    "Cybercrime units",
    4,
    "gh CHALLENGE EN 12 Providers abroad take months to answer our unit. By then the data is gone.",
    "mu GOOD_PRACTICE EN 6 One contact point for banks and police, open day and night.",
  ],
  [
    "Biometric checks",
    5,
    "ng CHALLENGE EN 13 We take fingerprints at the border, but cannot compare them on the spot.",
    "mr REQUEST AR 9 نطلب أجهزة محمولة لأخذ البصمات في المعابر البرية البعيدة عن العاصمة.",
  ],
  [
    "Asset confiscation",
    3,
    "ao CHALLENGE EN 9 The money has left the country before a freezing order arrives.",
    "na REQUEST EN 5 One model form to trace assets in another country.",
  ],
  [
    "Training of officers",
    4,
    "ml REQUEST FR 14 Former des formateurs dans la région, et en français.",
    "bw CHALLENGE EN 8 Officers move to other posts within a year of their training.",
  ],
  [
    "Border databases",
    3,
    "mw CHALLENGE EN 7 Stolen passports reach the database weeks after they are reported.",
    "rw GOOD_PRACTICE EN 4 One scan checks national and INTERPOL databases at once.",
  ],
];
const UNGROUPED = [
  "et CHALLENGE EN 6 No office looks after seized assets until the trial ends.",
  "ls GOOD_PRACTICE EN 3 We train customs and police in one class.",
  "bj REQUEST FR 4 Un laboratoire régional pour analyser les téléphones saisis.",
  "sd CHALLENGE AR 2 ينقطع الاتصال في معابرنا الحدودية عدة ساعات كل يوم.",
];
const OTHER_AUTHORS = ["ug", "tz", "za", "zw", "td", "tg"];

/** Runs a breakout on an item without a text, and returns to the item that was under discussion. */
export async function takeBreakout(camera, sitting) {
  const { items, countries, asChair, asDelegate } = sitting;
  const agendaItemId = items.findLast(({ recommendations }) => recommendations.length === 0).id;
  const board = { ...sitting.facilitator, sizes: BOARD_SIZES, ready: ".lead h1" };
  const phone = { ...sitting.delegate, sizes: PHONE_SIZES, ready: ".participation h2" };
  await asChair("takeUpAgendaItem", { agendaItemId });
  await camera.take("breakout-0-offer", sitting.facilitator);
  const question = "What holds our bureaus back?";
  const { breakout } = await asChair("openBreakout", { agendaItemId, question, locale: "EN" }, "breakout { id }");
  await camera.take("breakout-0-waiting", board);

  const topicIds = await gather(sitting, breakout.id);
  await camera.take("chair-1-ideas", board);
  await camera.take("breakout-1-hall", sitting.hall);
  await camera.take("breakout-1-menu", { ...board, act: (page) => page.click(".ungrouped .idea") });
  const words = "At night, nobody at the border can confirm a match with the bureau.";
  await camera.take("breakout-2-idea", { ...phone, act: (page) => page.fill(".idea-form textarea", words) });

  await asChair("setBreakoutTimer", { breakoutId: breakout.id, seconds: 380 });
  await asChair("showInBreakout", { breakoutId: breakout.id, topicId: topicIds[0] });
  await camera.take("breakout-2-shown-board", board);
  await camera.take("breakout-2-shown-hall", sitting.hall);

  const { ranking } = await asChair("openRanking", { breakoutId: breakout.id }, "ranking { id }");
  for (const [index, country] of countries
    .filter((_, place) => place % 7 !== 5)
    .slice(0, 21)
    .entries()) {
    const named = new Set([0, 1 + (index % 2), index % 6].map((place) => topicIds[place]));
    await asDelegate(country, "namePriorities", { rankingId: ranking.id, topicIds: [...named] });
  }
  await camera.take("breakout-3-priorities", { ...phone, act: chooseThree });
  await camera.take("breakout-3-board", board);
  await asChair("closeRanking", { rankingId: ranking.id });
  await camera.take("breakout-4-board", board);
  await camera.take("breakout-4-phone", phone);
  await asChair("reportPriorities", { rankingId: ranking.id });
  await asChair("takeUpAgendaItem", {
    agendaItemId: items.find(({ recommendations }) => recommendations.length > 0).id,
  });
}

/** Posts and groups the ideas. Returns the ids of the topics. */
async function gather({ countries, asChair, asDelegate }, breakoutId) {
  const post = async (line) => {
    const [country, kind, locale, count, ...words] = line.split(" ");
    const { idea } = await asDelegate(
      country,
      "postIdea",
      { breakoutId, kind, locale, body: words.join(" ") },
      "idea { id }",
    );
    const supporters = countries.filter((other) => other !== country && other !== "zm").slice(0, Number(count));
    for (const other of country === "bj" ? [...supporters, "zm"] : supporters)
      await asDelegate(other, "supportIdea", { ideaId: idea.id, isSupported: true });
    return idea.id;
  };
  const topicIds = [];
  for (const [index, [title, count, ...lines]] of TOPICS.entries()) {
    const ideaIds = [];
    for (let place = 0; place < count; place += 1)
      ideaIds.push(
        await post(lines[place] ?? `${OTHER_AUTHORS[index]} CHALLENGE EN 0 ${title}: we lack staff and equipment.`),
      );
    topicIds.push(
      (await asChair("createIdeaTopic", { breakoutId, title, locale: "EN", ideaIds }, "topic { id }")).topic.id,
    );
  }
  for (const line of UNGROUPED) await post(line);
  return topicIds;
}

async function chooseThree(page) {
  for (const place of [0, 2, 4]) await page.locator(".pick input").nth(place).check();
}
