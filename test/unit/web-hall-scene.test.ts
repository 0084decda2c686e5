import { expect, it } from "@jest/globals";
import { sceneOf } from "../../clients/web/src/pages/hall/scenes/scene.js";

/** The scene right after ballots in these states, on a text that is still open. */
function sceneAfter(...states: string[]) {
  const declaredAt = new Date(1_000).toISOString();
  const ballots = states.map((state, index) => ({
    id: `ballot ${index}`,
    state,
    openedAt: `10:0${index}`,
    declaredAt,
  }));
  const recommendations = [{ id: "text", state: "UNDER_CONSIDERATION", ballots }];
  const roundTable: any = {
    state: "OPEN",
    agendaItems: [{ state: "UNDER_DISCUSSION", recommendations, regionsThatMet: [] }],
  };
  return sceneOf(roundTable, 2_000);
}

it("shows a new result in the hall", () => {
  expect(sceneAfter("CANCELLED", "DECLARED")).toEqual({ kind: "ballot", ballotId: "ballot 1" });
});

it("does not bring an earlier result back when a vote is cancelled", () => {
  expect(sceneAfter("DECLARED", "CANCELLED")).toEqual({ kind: "text", textId: "text" });
});
