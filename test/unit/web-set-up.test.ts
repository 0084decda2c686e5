import { beforeAll, describe, expect, it } from "@jest/globals";
import { refusalOf } from "../../clients/web/src/features/structure/use-change.js";
import { ConferenceTimes } from "../../clients/web/src/messages/formats.js";
import { loadMessages, setLanguage, t } from "../../clients/web/src/messages/messages.js";
import { nameOfSeats } from "../../clients/web/src/pages/secretariat/set-up/structure.js";
import { outcomeOf } from "../../clients/web/src/parts/forms/action.js";
import { stateLabelOf } from "../../clients/web/src/parts/round-table/round-table-state.js";

beforeAll(async () => {
  Object.defineProperty(globalThis, "document", { value: { documentElement: {} }, configurable: true });
  await setLanguage("fr");
  await loadMessages("refusals");
});

describe("the set-up", () => {
  it("counts the panels of a delegation instead of naming them", () => {
    const panel = { kind: "PANEL", fr: "Les nouvelles technologies aux frontières" };
    const places: any = [{ kind: "PLENARY", fr: "Plénière" }, panel, panel];
    expect(nameOfSeats(places, { regions: [] } as any)).toBe("Plénière · 2 groupes d’experts");
  });

  it("does not call a region paused that has returned from a split", () => {
    const labels = [true, false].map((meetsOnlyInSplits) => stateLabelOf({ state: "SUSPENDED", meetsOnlyInSplits }));
    expect(labels).toEqual(["De retour en plénière", t("tableState.SUSPENDED")]);
  });

  const shown = (details: object, fields: string[]): string => {
    const error = { code: "INVALID_INPUT", field: "regionId", message: "English words", ...details };
    const times = new ConferenceTimes({ timeZone: "UTC", city: "Lyon" });
    return refusalOf(outcomeOf({ error }, undefined, times) as any, fields).message;
  };

  it("refuses a value without English words, also if the dialog has no field for it", () => {
    for (const reason of ["VALUE_MISSING", "VALUE_UNKNOWN", "VALUE_INVALID", "VALUE_REPEATED", "VALUES_CONFLICT"])
      for (const fields of [[], ["regionId"]]) expect(shown({ reason }, fields)).not.toMatch(/English|regionId/);
  });

  it("names the limit of a text that is too long", () => {
    expect(shown({ reason: "VALUE_INVALID", field: "name", characterLimit: 100 }, ["name"])).toContain("100");
  });
});
