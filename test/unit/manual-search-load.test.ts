import { expect, it, jest } from "@jest/globals";
import { readContents } from "../../src/platform/http/manual/contents.js";
import { Site } from "../../src/platform/http/manual/site.js";
import { packageRoot } from "../../src/platform/package-root.js";

it("pauses after each search of the manual, and refuses those that have waited three seconds", async () => {
  const site = new Site(readContents(packageRoot(), true), true);
  jest.useFakeTimers({ doNotFake: ["setImmediate", "nextTick"] });
  try {
    // On this clock, each search takes 100 ms.
    let now = 0;
    jest.spyOn(performance, "now").mockImplementation(() => (now += 100));
    const searches = Array.from({ length: 10 }, () => site.search("quorum", "en"));
    const ended = Promise.allSettled(searches);
    expect(await searches[0]).toContain("Sections found");
    await jest.advanceTimersByTimeAsync(3_000);
    const outcomes = (await ended).map((result) => (result.status === "rejected" ? result.reason.name : "found"));
    expect(outcomes).toEqual([...Array(4).fill("found"), ...Array(6).fill("Overloaded")]);
  } finally {
    jest.useRealTimers();
  }
}, 60_000);
