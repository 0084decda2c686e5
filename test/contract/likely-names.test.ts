import { expect } from "@jest/globals";
import { LIKELY_NAMES } from "../../src/server/likely-names.js";
import { itForAll } from "../support/for-all.js";
import { publishedSchema } from "../support/published-schema.js";

itForAll(
  "a likely name does not exist, and leads to current fields",
  Object.entries(LIKELY_NAMES),
  ([guess]) => guess,
  ([guess, targets]) => {
    const [type, name] = guess.split(".");
    const fields = publishedSchema.getType(type).getFields();
    expect(fields[name]).toBeUndefined();
    expect(targets.filter((target) => !fields[target])).toEqual([]);
  },
);
