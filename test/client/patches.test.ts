import { gzipSync } from "node:zlib";
import { describe, expect, it } from "@jest/globals";
import { withDecompression } from "../../clients/sdk/compressed-results.js";
import { followState, type Sink } from "../../clients/sdk/live.js";
import { applyPatch, type PatchOperation, withWholeResults } from "../../clients/sdk/patches.js";
import { diff } from "../../src/platform/kernel/json-patch.js";
import type { Json } from "../../src/platform/kernel/json.js";
import { eventually } from "../support/eventually.js";
import fc from "../support/fast-check.js";

/** Few different values, so that two results have much in common. Long words keep a list from being replaced as a whole. */
const leaf = fc.constantFrom<Json>(null, true, 0, 1, "", ...["a", "b", "c", "d"].map((letter) => letter.repeat(300)));
const resultOf = (depth: number): fc.Arbitrary<Json> => {
  if (depth === 0) return leaf;
  const inner = resultOf(depth - 1);
  return fc.oneof(
    leaf,
    fc.array(inner, { maxLength: 5 }),
    fc.record({ id: leaf, constructor: inner }),
    fc.record({ length: inner }),
  );
};

describe("patches", () => {
  it("turn any result into any other, and leave the first unchanged", async () => {
    const pairs = fc
      .array(resultOf(3), { minLength: 1, maxLength: 10 })
      .chain((items) => fc.tuple(fc.shuffledSubarray(items), fc.shuffledSubarray(items)));
    await fc.assert(
      fc.property(pairs, ([from, to]) => {
        const [before, after] = [JSON.stringify(from), JSON.stringify(to)];
        const patch = diff(from, JSON.parse(after));
        expect(JSON.stringify(applyPatch(from, patch))).toBe(after);
        expect(JSON.stringify(from)).toBe(before);
        expect(patch.length === 0).toBe(before === after);
      }),
      { numRuns: 1_000 },
    );
  });

  it.each([
    ["abXcdef", "X"],
    ["abdef", ""],
    ["fabcde", "f"],
    ["bcdefa", "a"],
  ])("send only new or moved words when the paragraphs abcdef become %s", (order, sent) => {
    const textOf = (keys: string) => [...keys].map((key, number) => ({ number, key, text: key.repeat(200) }));
    const patch = diff(textOf("abcdef"), textOf(order));
    expect([...JSON.stringify(patch).matchAll(/(.)\1{199}/g)].map(([, key]) => key).join("")).toBe(sent);
  });

  it("keep the identity of unchanged parts", () => {
    const data = { list: [{ id: "a" }, { id: "b" }], other: {} };
    const next = applyPatch(data, [{ op: "remove", path: "/list/0" }]) as typeof data;
    expect(next.other).toBe(data.other);
    expect(next.list[0]).toBe(data.list[1]);
  });

  it("cannot be misled by a program that reorders a result", () => {
    const results: any[] = [];
    const sink = withWholeResults({ next: ({ data }: any) => results.push(data) } as any);
    sink.next({ data: { text: { list: ["a", "b"] } }, extensions: { live: { revision: 1 } } });
    sink.next({ extensions: { live: { revision: 2, patch: [{ op: "add", path: "/text/list/0", value: "c" }] } } });
    sink.next({ data: { event: { list: [] } }, extensions: { live: { cursor: "c" } } });
    for (const { text } of results.slice(0, 2)) expect(() => text.list.reverse()).toThrow("read only");
    expect(Object.isFrozen(results[2])).toBe(false);
  });

  it.each([
    "/__proto__/x",
    "/constructor/prototype/x",
    "/list/__proto__/x",
    "/list/length",
    "/list/2",
    "/list/-1",
    "/none",
  ])("do not fit at %s", (path) => {
    for (const op of ["add", "replace", "remove"] as const)
      expect(() => applyPatch({ list: [1] }, [{ op, path, value: 1 }])).toThrow(path);
  });

  it.each([
    ["skips a revision", 3, "/count"],
    ["has an unknown path", 2, "/none"],
  ])("make the SDK subscribe again if one %s", async (_what, revision, path) => {
    const sinks: ReturnType<typeof withWholeResults>[] = [];
    const results: unknown[] = [];
    const subscribe = (_payload: unknown, sink: Sink) => {
      sinks.push(withWholeResults(sink));
      sinks.at(-1)!.next({ data: { count: sinks.length }, extensions: { live: { cursor: "c", revision: 1 } } });
      return () => undefined;
    };
    const live = followState({ subscribe, query: "", onEvent: ({ data }) => results.push(data) });
    await eventually(() => results.length === 1);
    const patch: PatchOperation[] = [{ op: "replace", path, value: 9 }];
    sinks[0]!.next({ extensions: { live: { revision, patch } } });
    await eventually(() => results.length === 2);
    live.stop();
    expect(results).toEqual([{ count: 1 }, { count: 2 }]);
  });
});

describe("compressed results", () => {
  const compressed = (data: object, revision: number) => ({
    extensions: { live: { revision, gzip: gzipSync(JSON.stringify(data)).toString("base64") } },
  });
  const record = () => {
    const received: unknown[] = [];
    const sink = {
      next: ({ data }: any) => received.push(data),
      error: ({ code }: any) => received.push(code),
      complete: () => received.push("complete"),
    };
    return { received, sink: withDecompression(withWholeResults(sink as any)) };
  };

  it("keep their place before the patches, smaller results and the end that follow", async () => {
    const { received, sink } = record();
    const text = "نص طويل ".repeat(50_000);
    sink.next(compressed({ text, count: 1 }, 1));
    sink.next({ extensions: { live: { revision: 2, patch: [{ op: "replace", path: "/count", value: 2 }] } } });
    sink.next(compressed({ count: 5 }, 5));
    sink.complete();
    await eventually(() => received.length === 4);
    expect(received).toEqual([{ text, count: 1 }, { text, count: 2 }, { count: 5 }, "complete"]);
  });

  it.each(["not base64!", btoa("not gzip")])("are a gap if they are damaged: %s", async (gzip) => {
    const { received, sink } = record();
    sink.next({ extensions: { live: { revision: 1, gzip } } });
    await eventually(() => received.length > 0);
    expect(received).toEqual(["GAP"]);
  });

  it("do not arrive after the subscription has stopped", async () => {
    const [stopped, running] = [record(), record()];
    stopped.sink.next(compressed({ count: 1 }, 1));
    stopped.sink.stop();
    for (const revision of [1, 2]) {
      running.sink.next(compressed({ count: 1 }, revision));
      await eventually(() => running.received.length === revision);
    }
    expect(stopped.received).toEqual([]);
  });
});
