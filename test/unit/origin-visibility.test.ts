import { describe, expect, it } from "@jest/globals";
import { maySeeDerived, maySeeOrigin } from "../../src/domain/forwarding/lineage.policy.js";
import { LineageRelation } from "../../src/domain/forwarding/lineage.enums.js";

const { FORWARDED, MERGED } = LineageRelation;

describe("a text that came from a text of another round table", () => {
  it.each([
    { relation: FORWARDED, admittedTo: ["origin", "copy"], seesOrigin: true, seesCopy: true },
    { relation: FORWARDED, admittedTo: ["copy"], seesOrigin: true, seesCopy: true },
    { relation: FORWARDED, admittedTo: ["origin"], seesOrigin: true, seesCopy: false },
    { relation: FORWARDED, admittedTo: [], seesOrigin: false, seesCopy: false },
    { relation: MERGED, admittedTo: [], seesOrigin: false, seesCopy: false },
    { relation: MERGED, admittedTo: ["origin"], seesOrigin: false, seesCopy: false },
  ])(
    "$relation: people admitted to $admittedTo see the origin: $seesOrigin, and the copy: $seesCopy",
    ({ relation, admittedTo, seesOrigin, seesCopy }) => {
      const step = { relation, roundTableId: "copy", viaRoundTableId: "origin" };
      const isAdmitted = (id: string): boolean => admittedTo.includes(id);
      expect(maySeeOrigin(step, isAdmitted)).toBe(seesOrigin);
      expect(maySeeDerived(step, isAdmitted)).toBe(seesCopy);
    },
  );
});
