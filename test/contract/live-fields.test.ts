import { expect, it } from "@jest/globals";
import type { GraphQLObjectType } from "graphql";
import { REFUSED_FIELDS } from "../../src/domain/feed/refused-fields.rules.js";
import {
  builtSchema,
  conferenceScope,
  isShareableField,
  ownVotesAt,
  rootFields,
  selectedFields,
  SOME_UUID,
} from "../support/built-schema.js";
import { everyLiveField, homes, liveFieldsOf } from "../support/live-round-table/every-field.js";
import { NOT_PLAYED, STEPS } from "../support/live-round-table/every-mutation.js";

const live = [...homes.keys()].flatMap((type) => liveFieldsOf(type).map(({ name }) => ({ type, name })));
const namesOf = (fields: typeof live) => fields.map(({ type, name }) => `${type.name}.${name}`);

it("each field under RoundTable is @shareable, or liveRoundTable refuses it with advice", () => {
  expect(live.length).toBeGreaterThan(850);
  expect(namesOf(live.filter(({ type, name }) => !isShareableField(builtSchema, type, name)))).toEqual([]);
});

it("the turnout of a secret ballot makes liveMyRoundTable read neither votes nor places", () => {
  const reads = (kind: string) => {
    const payload = kind.startsWith("MOTION_") ? { ballotEventKind: "TURNOUT_CHANGED" } : {};
    return [ownVotesAt(SOME_UUID).isChangedBy, conferenceScope(SOME_UUID).movesPeople].map((test) =>
      test({ kind, payload } as never),
    );
  };
  expect(["TURNOUT_CHANGED", "MOTION_TURNOUT_CHANGED", "VOTE_CAST"].map(reads)).toEqual([
    [false, false],
    [false, false],
    [true, false],
  ]);
});

it("each refused field exists", () => {
  const exists = ([type, name]: string[]) => (builtSchema.getType(type!) as GraphQLObjectType)?.getFields()[name!];
  expect(REFUSED_FIELDS.flatMap(({ fields }) => fields).filter((field) => !exists(field.split(".")))).toEqual([]);
});

it("the tests that compare a live round table with a query select each live field", () => {
  const selected = selectedFields(everyLiveField(SOME_UUID).map((fields) => `{ roundTable { ${fields} } }`));
  expect(namesOf(live).filter((field) => !selected.has(field))).toEqual(["Recommendation.division"]);
});

it("each mutation is a step of the test that a visible change sends an event, or is listed with a reason", () => {
  const mutations = rootFields().flatMap(({ kind, name }) => (kind === "mutation" ? name : []));
  const listed = [...new Set(STEPS.map(({ name }) => name)), ...Object.values(NOT_PLAYED).flat()];
  expect(listed.sort()).toEqual(mutations.sort());
});

it("a field under RoundTable says that it is not live if, and only if, it is refused", () => {
  const wrong = [...homes.keys()].flatMap((type) => {
    const accepted = liveFieldsOf(type);
    return Object.values(type.getFields())
      .filter((field) => accepted.includes(field) === field.description!.includes("Not live in `liveRoundTable`"))
      .map(({ name }) => `${type.name}.${name}`);
  });
  expect(wrong).toEqual([]);
  const { room } = (builtSchema.getType("RoundTable") as GraphQLObjectType).getFields();
  expect(room!.description).toMatch(/: it changes with the clock\. Select `sittings \{ room startsAt endsAt \}`\.$/);
});
