import { expect, it } from "@jest/globals";
import { readPasted, withWrongEntry } from "../../clients/web/src/pages/secretariat/identity-links/entries.js";

const people = [
  ...["José N’Dour", "Ali Hassan", "Kim Lee", "Kim Lee"].map((displayName, id) => ({
    id: String(id),
    displayName,
    identityLink: null,
  })),
  { id: "4", displayName: "Eva Berg", identityLink: { email: "eva@example.org", subject: null } },
];

it("reads pasted names in one or two columns, and skips links that exist", () => {
  const text = "Jose\tN'DOUR\tjose@example.org\r\n\nAli Hassan; ali@example.org\nEva Berg,Eva@example.org";
  expect(readPasted(text, people, "email")).toEqual({
    entries: { 0: "jose@example.org", 1: "ali@example.org" },
    left: [],
  });
});

it("finds the address before further columns, unless there are two", () => {
  const two = "José N’Dour\tjose@example.org\tassistant@example.org";
  expect(readPasted(`Ali Hassan\tali@example.org\tchecked\n${two}`, people, "email")).toEqual({
    entries: { 1: "ali@example.org" },
    left: [two],
  });
});

it("does not guess whom a pasted line means", () => {
  const left = ["Hassan Ali\ta@x", "Kim Lee\tb@x", "Eva Berg\tc@x", "José N’Dour\td@x", "José N’Dour\te@x", "f@x"];
  expect(readPasted(left.join("\n"), people, "email")).toEqual({ entries: {}, left });
});

it("finds addresses that are not valid or occur twice", () => {
  const entries = { 0: "jose", 1: "EVA@example.org", 2: "kim@example.org" };
  expect(withWrongEntry(people, entries, "email").map(({ id }) => id)).toEqual(["0", "1"]);
});
