/** @import { Camera } from "./camera.mjs" */
import { readFileSync } from "node:fs";
import { mutate, signIn } from "./demo-client.mjs";

const DAY = 86_400_000;
/** @type {(days: number) => string} */
const dateIn = (days) => new Date(Date.now() + days * DAY).toISOString().slice(0, 10);

const CONSULTATION = {
  title: "What should the conference discuss?",
  questions: [
    {
      kind: "CHOICE",
      text: { en: "Which subject needs most time?" },
      options: [{ en: "Border checks" }, { en: "Cybercrime" }, { en: "Training" }],
    },
    {
      kind: "SCALE",
      text: { en: "How useful were the regional round tables last year?" },
      options: [{ en: "Not useful" }, { en: "Very useful" }],
    },
  ],
};

const PANEL = {
  ref: "panel",
  code: "PANEL",
  kind: "PANEL",
  title: "Panel: new technologies",
  seats: "ALL",
  agenda: [
    {
      title: "Checks at remote border posts",
      kind: "INFORMATION",
      presentation: {
        form: "PANEL",
        abstract: { en: "Two countries show how their officers search the databases where the network is weak." },
        speakers: [
          { name: "Ada Example", office: "Border police" },
          { name: "Luis Ejemplo", office: "Innovation centre" },
        ],
      },
    },
  ],
};

/** @type {(camera: Camera, url: string) => Promise<void>} The months before and after a conference. */
export async function takeOrganiser(camera, url) {
  const planned = await importPlanned(url, "PLAN", () => []);
  await camera.take("organiser-1-checklist", { code: planned.secretariat, ready: ".checklist" });
  await camera.take("organiser-2-programme", {
    path: `/conference/${planned.id}/programme`,
    code: planned.delegate,
    ready: ".sitting",
    async act(page) {
      await page.getByRole("button", { name: PANEL.title }).click();
      await page.getByText("Ada Example").waitFor();
      await page.mouse.move(0, 0);
    },
  });
  const open = { ...CONSULTATION, state: "OPEN", closesAt: `${dateIn(60)}T16:00:00Z` };
  const asking = await importPlanned(url, "ASK", () => [open]);
  await camera.take("organiser-3-home", { code: asking.delegate, ready: ".home-task" });
  const answered = await importPlanned(url, "READ", (refs) => [publishedConsultation(refs)]);
  await camera.take("organiser-4-results", {
    path: `/conference/${answered.id}/consultation`,
    code: answered.delegate,
    ready: ".consultation-bars",
  });
  await camera.take("organiser-5-after", { code: "demo-secretariat-12", ready: ".checklist" });
}

/** @type {(refs: string[]) => object} */
function publishedConsultation(refs) {
  const answers = refs.slice(0, 118).map((delegation, index) => ({
    delegation,
    parts: [
      { question: 1, choices: [[1, 2, 1, 3, 1, 2, 1][index % 7]] },
      { question: 2, choices: [[4, 5, 3, 4, 2, 5, 4, 3, 1, 4, 5][index % 11]] },
    ],
  }));
  return {
    ...CONSULTATION,
    state: "PUBLISHED",
    publishedFigures: "TOTALS",
    closesAt: `${dateIn(-1)}T16:00:00Z`,
    answers,
  };
}

/**
 * Imports the demo's conference once more, with a panel, and moves it three months ahead. Returns its id and two access codes.
 * @param {string} url
 * @param {string} series
 * @param {(refs: string[]) => object[]} consultationsOf Gets the refs of the member delegations.
 */
async function importPlanned(url, series, consultationsOf) {
  const demo = JSON.parse(readFileSync(new URL("../../data/demo/hncb-15.json", import.meta.url), "utf8"));
  const [startsAt, endsAt] = ["12:30", "13:15"].map((time) => `${demo.conference.startsOn}T${time}:00+02:00`);
  const file = JSON.stringify({
    ...demo,
    series: { ...demo.series, code: series },
    state: "PLANNED",
    roundTables: [...demo.roundTables, PANEL],
    sittings: [...demo.sittings, { roundTable: PANEL.ref, room: "Auditorium", startsAt, endsAt }],
    consultations: consultationsOf(demo.delegations.filter(({ country }) => country).map(({ ref }) => ref)),
  });
  const admin = await signIn(url, "demo-admin");
  const { conference, access } = await mutate(
    admin,
    "importConference",
    { file },
    "conference { id } access { accessCode }",
  );
  const [{ id }, [{ accessCode }]] = [conference, access];
  const secretariat = await signIn(url, accessCode);
  await mutate(secretariat, "changeConference", { conferenceId: id, startsOn: dateIn(90), endsOn: dateIn(92) });
  return { id, secretariat: accessCode, delegate: await issueCodeForZambia(secretariat, id) };
}

/** @type {(secretariat: Awaited<ReturnType<typeof signIn>>, id: string) => Promise<string>} */
async function issueCodeForZambia(secretariat, id) {
  const query = `query ($id: ID!) { conference(id: $id) {
    delegations { country { code } delegates { participation { id } } } } }`;
  const { conference } = await secretariat(query, { id });
  const [head] = conference.delegations.find(({ country }) => country?.code === "ZM").delegates;
  return (await mutate(secretariat, "issueAccessCode", { participationId: head.participation.id }, "accessCode"))
    .accessCode;
}
