import { describe, expect, it } from "@jest/globals";
import { describeChanges, describeEvent } from "../../clients/playground/changes.js";

describe("the changes of a live query in the playground", () => {
  const comments = (...nodes: object[]) => ({ comments: { nodes } });
  const [a, b] = [
    { id: "1", body: "A" },
    { id: "2", body: "B" },
  ];

  it.each([
    ["nothing for equal results", comments(a), comments(a), []],
    ["a value", { tally: { for: 0, against: 0 } }, { tally: { for: 1, against: 0 } }, ["tally.for: 0 → 1"]],
    ["an object that appears", { tally: null }, { tally: { for: 1 } }, ["tally: for 1"]],
    ["an object that disappears", { tally: { for: 1 } }, { tally: null }, ["tally: null"]],
    ["another object as a whole", { item: a }, { item: b }, ["item: B"]],
    ["entries that come and go", comments(a), comments(b), ["+ comments: B", "− comments: A"]],
    ["an entry by its id", comments(a, b), comments(b, { ...a, body: "C" }), ["comments.body: A → C"]],
    [
      "a second entry with the same words",
      comments({ body: "A" }),
      comments({ body: "A" }, { body: "A" }),
      ["+ comments: A"],
    ],
    ["a new order", comments(a, b), comments(b, a), ["comments: in a new order"]],
  ])("name %s", (_case, before, after, lines) => {
    expect(describeChanges(before, after)).toEqual(lines);
  });
});

it("describes an event in the playground without its ids, its cursor and what is hidden", () => {
  const event = { __typename: "VoteCastEvent", cursor: "x", ballot: { id: "1" }, turnout: { voted: 1 }, tally: null };
  expect(describeEvent(event)).toEqual(["VoteCastEvent", "turnout: voted 1"]);
});
