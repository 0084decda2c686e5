import "reflect-metadata";
import { expect, it } from "@jest/globals";
import {
  type AmendedText,
  fullQuotas,
  QUOTAS,
  waitsForCredentials,
  wouldBeTooLong,
} from "../../clients/web/src/features/limits/limits.js";
import { MAX_POLLS } from "../../src/domain/presentations/poll.service.js";
import * as server from "../../src/domain/quotas.rules.js";
import { MAX_AMENDED_PARAGRAPHS } from "../../src/domain/recommendation/amendments/proposing/amendment-limits.js";
import { MAX_AMENDED_CHARACTERS } from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";

const isTooLong = (paragraphs: AmendedText["paragraphs"], amendment: Partial<AmendedText["amendment"]>): boolean =>
  wouldBeTooLong({ paragraphs, amendment: { parent: null, pieces: [], changes: [], ...amendment } });

it("knows the quotas of the server, and names those that leave no room", () => {
  expect({
    ...server.QUOTAS,
    openAmendments: server.AMENDMENT_QUOTAS.amendments.open,
    pollsOfPresentation: MAX_POLLS,
  }).toMatchObject(QUOTAS);
  expect(fullQuotas({ privateDrafts: 20, textsOfRoundTable: 499 })).toEqual(["privateDrafts"]);
});

it("counts the characters that an amendment adds and removes", () => {
  const full = [{ text: "a".repeat(MAX_AMENDED_CHARACTERS) }];
  const pieces = [{ op: "INSERT", text: "b" }];
  expect(isTooLong(full, { pieces })).toBe(true);
  expect(isTooLong(full, { pieces: [...pieces, { op: "DELETE", text: "a" }] })).toBe(false);
  expect(isTooLong(full, { pieces, parent: {} })).toBe(false);
});

it("counts the paragraphs that an amendment adds and removes", () => {
  const full = Array.from({ length: MAX_AMENDED_PARAGRAPHS }, () => ({ text: "a" }));
  const addition = { kind: "ADD", levels: ["PARAGRAPH"] } as const;
  expect(isTooLong(full, { changes: [addition] })).toBe(true);
  expect(isTooLong(full, { changes: [addition, { kind: "DELETE", levels: [] }] })).toBe(false);
});

it("warns only of members whose credentials are pending", () => {
  expect(waitsForCredentials({ kind: "MEMBER", credentials: "PENDING" })).toBe(true);
  expect(waitsForCredentials({ kind: "MEMBER", credentials: "PROVISIONAL" })).toBe(false);
  expect(waitsForCredentials({ kind: "OBSERVER", credentials: "PENDING" })).toBe(false);
});
