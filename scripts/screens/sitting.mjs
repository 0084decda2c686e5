import { takeBreakout } from "./breakout.mjs";
import { takeDrafting, takeEnding } from "./chair.mjs";
import { takeStrawPoll } from "./straw-poll.mjs";
import { takePlayground } from "./docs.mjs";
import { mutate, signIn } from "./demo-client.mjs";
import { takeOrganiser } from "./organiser.mjs";
import { takePriorities } from "./priorities.mjs";
import { planSittings } from "./programme.mjs";

const CHAIR = "demo-facilitator-africa";
const HALL_SIZES = [
  [1280, 720],
  [1920, 1080],
];
const DELEGATE_SIZES = [
  [360, 640],
  [1024, 768],
  [1920, 1080],
];

/** Runs a sitting of the African round table and takes pictures of every screen on the way. */
export async function takeScreens(camera, url) {
  const sitting = await loadSitting(url);
  await camera.take("sign-in", {});
  await camera.take("lobby", { code: "demo-delegate-zm" });
  await takeDiscussion(camera, sitting);
  if (!camera.selection) await takeStrawPoll(camera, sitting);
  await takeDrafting(camera, sitting);
  await takeVote(camera, sitting);
  await takeBreakout(camera, sitting);
  await takeSecretariat(camera, sitting);
  await takeProgramme(camera, sitting, url);
  await takePriorities(camera, sitting, url);
  await takeBreak(camera, sitting);
  await takeEnding(camera, sitting);
  await takeOrganiser(camera, url);
  if (camera.selection) await takePlayground(camera);
  else camera.writePaintTimes();
}

/** The round table, with its chair and delegates as API clients. */
export async function loadSitting(url) {
  const chair = await signIn(url, CHAIR);
  const { viewer } = await chair(`{ viewer { facilitatedRoundTables { id conference { id }
    seats { delegation { country { code } } }
    agendaItems { id recommendations { id currentVersion { paragraphs { paragraphId kind } } } } } } }`);
  const [roundTable] = viewer.facilitatedRoundTables;
  const clients = new Map();
  const { accessCode } = await mutate(chair, "openHallScreen", { roundTableId: roundTable.id }, "accessCode");
  return {
    id: roundTable.id,
    conferenceId: roundTable.conference.id,
    items: roundTable.agendaItems,
    countries: roundTable.seats.map(({ delegation }) => delegation.country.code.toLowerCase()),
    hall: { path: `/hall/${roundTable.id}`, code: accessCode, sizes: HALL_SIZES, ready: ".hall-stage" },
    facilitator: { path: `/table/${roundTable.id}`, code: CHAIR, ready: ".facilitator-main h1" },
    delegate: {
      path: `/table/${roundTable.id}`,
      code: "demo-delegate-zm",
      sizes: DELEGATE_SIZES,
      ready: ".room-now h2",
    },
    asChair: (name, input, fields) => mutate(chair, name, input, fields),
    async asDelegate(country, name, input, fields) {
      if (!clients.has(country)) clients.set(country, await signIn(url, `demo-delegate-${country}`));
      return mutate(clients.get(country), name, input, fields);
    },
  };
}

async function takeDiscussion(camera, sitting) {
  const { id, items, countries, hall, facilitator, delegate, asChair, asDelegate } = sitting;
  const present = countries.filter((country, index) => index % 7 !== 5 && country !== "zm");
  for (const country of present.slice(0, 31)) await asDelegate(country, "checkIn", { roundTableId: id });
  await camera.take("chair-before", facilitator);

  for (const country of [...present.slice(31, 35), "zm"]) await asDelegate(country, "checkIn", { roundTableId: id });
  await asChair("openRoundTable", { roundTableId: id });
  const position = items.findIndex(({ recommendations }) => recommendations.length > 0);
  for (const { id: agendaItemId } of items.slice(0, position)) {
    await asChair("takeUpAgendaItem", { agendaItemId });
    await asChair("closeAgendaItem", { agendaItemId });
  }
  const agendaItemId = items[position].id;
  await asChair("takeUpAgendaItem", { agendaItemId });
  await proposeAmendments(sitting, items[position].recommendations[0]);
  await asChair("openSpeakersList", { agendaItemId, seconds: 180 });
  for (const country of ["zm", "ao", "gh", "rw"])
    await asDelegate(country, "requestFloor", { agendaItemId, kind: "STATEMENT" });
  const { intervention } = await asChair("callSpeaker", { agendaItemId }, "intervention { id }");
  await asChair("startSpeaking", { interventionId: intervention.id });
  await camera.take("delegate-4-floor", delegate);
  await camera.take("hall-3-speaker", hall);
  await camera.take("chair-waiting-text", facilitator);
  await camera.take("delegate-1-now", { ...delegate, code: "demo-delegate-ke" });
  await camera.take("delegate-3-amend", { ...delegate, code: "demo-delegate-ke", act: changeParagraph });
  await asChair("endSpeech", { interventionId: intervention.id });
}

/** Proposes the amendments of three delegations, and keeps them in `sitting` for the votes. */
async function proposeAmendments(sitting, { id: recommendationId, currentVersion }) {
  const [first, second, third] = currentVersion.paragraphs.filter(({ kind }) => kind === "OPERATIVE");
  const propose = async (country, change) => {
    const input = { recommendationId, expectedVersion: 1, ...change };
    return (await sitting.asDelegate(country, "proposeAmendment", input, "amendment { id }")).amendment.id;
  };
  const amendmentId = await propose("ao", {
    kind: "REPLACE",
    paragraphId: first.paragraphId,
    text: "Recommends that countries which share a corridor give all their border posts access to INTERPOL's biometric databases by the end of 2020;",
  });
  const nextAmendmentId = await propose("ke", {
    kind: "ADD",
    afterParagraphId: second.paragraphId,
    paragraphKind: "OPERATIVE",
    text: "Encourages joint exercises every year;",
  });
  sitting.paragraphId = first.paragraphId;
  sitting.lastAmendmentId = await propose("mu", {
    kind: "REPLACE",
    paragraphId: third.paragraphId,
    text: "Asks the General Secretariat to advise on connections for posts and ports with an unreliable network.",
  });
  sitting.question = { recommendationId, amendmentId, nextAmendmentId };
}

/** Begins an amendment to the second operative paragraph. */
async function changeParagraph(page) {
  const readText = page.locator(".room-now .asked .is-main");
  if (await readText.isVisible()) await readText.click();
  await page.click(".panel .is-wide");
  await page.locator(".paragraphs [data-kind=OPERATIVE] button").nth(1).click();
  await page.fill(
    ".amendment-form textarea",
    "Recommends that neighbouring countries agree within a year on one procedure for what follows when a check finds a match;",
  );
}

async function takeVote(
  camera,
  { conferenceId, countries, question, hall, facilitator, delegate, asChair, asDelegate },
) {
  const { nextAmendmentId, ...subject } = question;
  const { ballot } = await asChair("openBallot", { ...subject, closesAt: inTenMinutes() }, "ballot { id }");
  const present = countries.filter((country, index) => index % 7 !== 5 && country !== "zm").slice(0, 35);
  const vote = async (ballotId, from, to) => {
    for (const [index, country] of present.slice(from, to).entries()) {
      const choice = index % 9 === 2 ? "AGAINST" : index % 6 === 1 ? "ABSTAIN" : "FOR";
      await asDelegate(country, "castVote", { ballotId, choice });
    }
  };
  await vote(ballot.id, 0, 27);
  const choose = (page) => page.click(".choice[data-mark=FOR]");
  await camera.take("delegate-2-vote", { ...delegate, act: choose });
  await camera.take("hall-1-ballot", hall);
  await camera.take("chair-3-vote", facilitator);
  await camera.take("lobby-in-session", { code: "demo-delegate-zm" });
  await camera.take("secretariat-in-session", { path: `/conference/${conferenceId}`, code: "demo-secretariat" });
  await vote(ballot.id, 27, 34);
  await asChair("closeBallot", { ballotId: ballot.id });
  await camera.take("chair-result", facilitator);
  await asChair("declareDecision", { ballotId: ballot.id });
  await camera.take("hall-2-result", hall);
  await camera.take("result-sheet", { path: `/ballot/${ballot.id}`, code: CHAIR });

  const input = {
    recommendationId: question.recommendationId,
    amendmentId: nextAmendmentId,
    tallyVisibility: "TURNOUT",
  };
  const { ballot: next } = await asChair("openBallot", { ...input, closesAt: inTenMinutes() }, "ballot { id }");
  await vote(next.id, 0, 27);
  await camera.take("hall-5-turnout", hall);
  await asChair("cancelBallot", { ballotId: next.id, reason: "The pictures are taken." });
}

/** A ballot must stay open until its pictures are taken, also on a slow machine. */
const inTenMinutes = () => new Date(Date.now() + 600_000).toISOString();

async function takeSecretariat(camera, { conferenceId }) {
  for (const [index, page] of ["overview", "set-up", "delegations", "list", "badges", "rehearsal", "mail"].entries())
    await camera.take(`secretariat-${index + 1}-${page}`, {
      path: `/conference/${conferenceId}/${page}`,
      code: "demo-secretariat",
    });
  await camera.take("secretariat-7-new", { path: "/conference/new", code: "demo-admin" });
  const texts = { path: `/conference/${conferenceId}/texts`, code: "demo-secretariat" };
  await camera.take("secretariat-8-texts", texts);
  await camera.take("secretariat-9-translate", { ...texts, act: (page) => page.click(".texts-of .is-main") });
}

async function takeProgramme(camera, { id, conferenceId }, url) {
  await planSittings(await signIn(url, "demo-secretariat"), conferenceId);
  const programme = { path: `/conference/${conferenceId}/programme`, ready: ".sitting" };
  const delegate = { ...programme, code: "demo-delegate-zm" };
  const secretariat = { ...programme, code: "demo-secretariat" };
  await camera.take("programme-1-delegate", delegate);
  await camera.take("programme-2-calendar", { ...delegate, act: createCalendar });
  await camera.take("programme-3-secretariat", { ...secretariat, act: swapRooms });
  await camera.take("programme-4-sitting", { ...secretariat, act: (page) => page.click(".sitting-extra .button") });
  await camera.take("programme-5-agenda", { path: `/table/${id}/agenda`, code: CHAIR, ready: ".agenda-items" });
}

async function createCalendar(page) {
  await page.click(".programme-take-away > .button");
  await page.click("dialog .is-main");
}

/** Swaps the meeting rooms of two regional round tables, without saving it. */
async function swapRooms(page) {
  await page.locator(".sitting", { hasText: "Room 2" }).locator(".sitting-extra .button").click();
  const others = page.locator("dialog .plan-row:not(.is-time) select");
  await others.selectOption(await others.locator("option", { hasText: "Room 1" }).getAttribute("value"));
  await page.click("dialog .is-main");
}

async function takeBreak(camera, { id, hall, asChair }) {
  const resumesAt = new Date(Math.ceil(Date.now() / 3_600_000 + 0.5) * 3_600_000).toISOString();
  await asChair("suspendRoundTable", { roundTableId: id, resumesAt });
  await camera.take("hall-4-break", hall);
}
