import { BOARD_SIZES } from "./breakout.mjs";
import { mutate, signIn } from "./demo-client.mjs";

const LOCALES = ["EN", "AR", "FR", "ES"];
/** The titles of invented topics, in the order of LOCALES. */
const TITLES = [
  "I-24/7 at border posts|منظومة I-24/7 عند الحدود|I-24/7 aux postes frontières|I-24/7 en puestos fronterizos",
  "Biometric checks|التحقق البيومتري|Contrôles biométriques|Controles biométricos",
  "Cybercrime units|وحدات مكافحة الجريمة السيبرية|Unités anticybercriminalité|Unidades de ciberdelincuencia",
  "Training of officers|تدريب الموظفين|Formation des agents|Formación de agentes",
  "Asset confiscation|مصادرة الأصول|Confiscation des avoirs|Decomiso de activos",
  "Border databases|قواعد بيانات الحدود|Bases de données aux frontières|Bases de datos fronterizas",
].map((line) => line.split("|"));
/** For each region: how many delegations answer, and how many of them name each topic. Null: it is no topic there. */
const REGIONS = {
  africa: [33, [26, 19, 17, 17, 11, 7]],
  americas: [30, [16, 8, 19, 11, 23, null]],
  "asia-south-pacific": [32, [20, 13, 26, 17, 10, 8]],
  europe: [41, [null, 18, 29, 12, 32, 22]],
  "middle-east-north-africa": [14, [9, 6, 7, 5, 3, 11]],
};

/** Lets all regions rank and report again, arranges them, and shows them in the plenary. */
export async function takePriorities(camera, { hall, conferenceId }, url) {
  for (const region of Object.keys(REGIONS)) {
    const table = await takeUpItem(url, region);
    await rankAndReport(url, table, REGIONS[region], async (name) => region === "africa" && camera.take(name, hall));
    if (table.formerItemId) await mutate(table.chair, "takeUpAgendaItem", { agendaItemId: table.formerItemId });
  }
  const { id } = await takeUpItem(url, "plenary");
  await arrangeRows(await signIn(url, "demo-secretariat"), id);
  const page = { path: `/table/${id}`, sizes: BOARD_SIZES, ready: ".regions tbody" };
  await camera.take("breakout-5-regions", { ...hall, path: `/hall/${id}`, code: "demo-observer", ready: page.ready });
  await camera.take("breakout-5-phone", { ...page, code: "demo-delegate-zm" });
  await camera.take("breakout-5-facilitator", { ...page, code: "demo-facilitator-plenary" });
  const desk = { ...page, path: `/conference/${conferenceId}/priorities`, code: "demo-secretariat" };
  await camera.take("breakout-5-secretariat", desk);
}

/** Opens the sitting if necessary, and takes up the item that has reported or that shows the table. */
async function takeUpItem(url, name) {
  const chair = await signIn(url, `demo-facilitator-${name}`);
  const { viewer } = await chair(`{ viewer { facilitatedRoundTables { id state
    seats { isPresent delegation { id kind country { code } } }
    agendaItems { id state showsPriorityTable breakout { report { id } } } } } }`);
  const [{ id, state, seats, agendaItems }] = viewer.facilitatedRoundTables;
  const members = seats.filter(({ delegation }) => delegation.kind === "MEMBER");
  if (state === "SCHEDULED") {
    const entries = members.map(({ delegation }) => ({ delegationId: delegation.id, isPresent: true }));
    await mutate(chair, "callAttendance", { roundTableId: id, entries });
    await mutate(chair, "openRoundTable", { roundTableId: id });
  }
  const agendaItemId = agendaItems.find((item) => item.showsPriorityTable || item.breakout?.report).id;
  await mutate(chair, "takeUpAgendaItem", { agendaItemId });
  return {
    id,
    chair,
    agendaItemId,
    formerItemId: agendaItems.find((item) => item.state === "UNDER_DISCUSSION" && item.id !== agendaItemId)?.id,
    countries: members
      .filter(({ isPresent }) => isPresent || state === "SCHEDULED")
      .map(({ delegation }) => delegation.country.code.toLowerCase()),
  };
}

async function rankAndReport(url, { chair, agendaItemId, countries }, [answerCount, counts], takeHall) {
  const { breakout } = await mutate(chair, "openBreakout", { agendaItemId }, "breakout { id topics { id title } }");
  const named = [];
  for (const [index, count] of counts.entries())
    if (count !== null) named.push(...Array(count).fill(await translatedTopic(chair, breakout, TITLES[index])));
  const { ranking } = await mutate(chair, "openRanking", { breakoutId: breakout.id }, "ranking { id }");
  for (const [place, country] of countries.slice(0, answerCount).entries()) {
    const topicIds = named.filter((_, index) => index % answerCount === place);
    await mutate(await signIn(url, `demo-delegate-${country}`), "namePriorities", { rankingId: ranking.id, topicIds });
  }
  await takeHall("breakout-3-hall");
  await mutate(chair, "closeRanking", { rankingId: ranking.id });
  await takeHall("breakout-4-ranking");
  await mutate(chair, "reportPriorities", { rankingId: ranking.id });
}

/** Creates the topic unless the breakout has it, and returns its id. */
async function translatedTopic(chair, { id: breakoutId, topics }, titles) {
  const [title] = titles;
  const { id: topicId } =
    topics.find((topic) => topic.title === title) ??
    (await mutate(chair, "createIdeaTopic", { breakoutId, title, locale: "EN" }, "topic { id }")).topic;
  for (const [index, locale] of LOCALES.entries())
    await mutate(chair, "renameIdeaTopic", { topicId, title: titles[index], locale });
  return topicId;
}

async function arrangeRows(secretariat, roundTableId) {
  const query =
    "query ($id: ID!) { roundTable(id: $id) { priorityTable { rows { id isArranged } reports { topics { id title } } } } }";
  const { roundTable } = await secretariat(query, { id: roundTableId });
  for (const { id: rowId, isArranged } of roundTable.priorityTable.rows)
    if (isArranged) await mutate(secretariat, "deletePriorityRow", { rowId });
  const topics = roundTable.priorityTable.reports.flatMap((report) => report.topics);
  for (const titles of TITLES) {
    const topicIds = topics.filter(({ title }) => title === titles[0]).map(({ id }) => id);
    const input = { roundTableId, title: titles[0], topicIds };
    const { priorityTable } = await mutate(
      secretariat,
      "createPriorityRow",
      input,
      "priorityTable { rows { id title } }",
    );
    const rowId = priorityTable.rows.find(({ title }) => title === titles[0]).id;
    for (const [index, locale] of LOCALES.entries())
      await mutate(secretariat, "renamePriorityRow", { rowId, title: titles[index], locale });
  }
}
