// Covers: schema/schema.graphql domain/feed/ domain/personal-data/ domain/structure/ clients/playground/inputs.mjs
import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { STEPS } from "../support/live-round-table/every-mutation.js";
import { PersonScreen } from "../support/live-round-table/person-screen.js";
import { Player } from "../support/live-round-table/player.js";
import { countsArePublished, LiveScreen, WITHOUT_REFRESH } from "../support/live-round-table/screen.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";

const server = useServer({}, WITHOUT_REFRESH);

/** These change what a round table shows without an event of its own. Live queries follow their topics too. */
const WITHOUT_EVENT = [
  "answerPoll", // the count is in `openPolls`
];

it("each mutation that changes a field of a round table sends it an event, and its live result follows", async () => {
  const rules = rulesWith({ code: "VISIBLE", languageGate: false, lateAdmission: true });
  const conference = await buildConference(server, {
    rules,
    africanDelegations: 3,
    credentialsOfficer: true,
    state: "PLANNED",
  });
  const player = await Player.at(conference);
  const { africaId, africanItemId, plenaryId, plenaryItemId } = player.ids;
  const secretariat = await conference.as("secretariat");
  const screens = [
    new LiveScreen(server, secretariat, africaId!, africanItemId!),
    new LiveScreen(server, await conference.as("facilitator-plenary"), plenaryId!, plenaryItemId!),
  ];
  const zambia = new PersonScreen(server, await conference.as("head-zm"), conference.id);
  const withoutEvent = new Set<string>();
  try {
    for (const screen of screens) await screen.expectCurrent("the start");
    for (const step of STEPS) {
      await player.play(step);
      await countsArePublished(server);
      for (const changed of await Promise.all(screens.map((screen) => screen.expectCurrent(step.name))))
        if (changed.length > 0 && !changed.includes("RoundTable.liveCursor")) withoutEvent.add(step.name);
      await zambia.expectCurrent(step.name);
    }
  } finally {
    for (const screen of [...screens, zambia]) await screen.close();
  }
  expect([...withoutEvent]).toEqual(WITHOUT_EVENT);
}, 900_000);
