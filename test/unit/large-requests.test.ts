import { expect, it } from "@jest/globals";
import { LargeRequests } from "../../src/platform/http/large-requests.js";

it("lets a person have only a few large requests at once", () => {
  const large = new LargeRequests();
  const ends = Array.from({ length: 8 }, () => large.admit("one")!);
  expect([large.admit("one"), large.admit("other")]).toEqual([null, expect.any(Function)]);
  ends[0]!();
  expect(large.admit("one")).not.toBeNull();
});
