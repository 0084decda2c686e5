import { afterAll, describe, expect, it } from "@jest/globals";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withoutFreeText } from "../../src/audit-trail/without-free-text.js";
import { DeclaredEvent, declarationsIn, eventKind } from "../../src/event-log/declared-event.js";
import { packageRoot } from "../../src/platform/package-root.js";

const root = packageRoot();

describe("the type checker", () => {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-events-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  const RIGHT = [
    `import { DeclaredEvent, type EventClass, eventKind } from "${root}/src/event-log/declared-event.js";`,
    `import type { Transaction } from "${root}/src/event-log/transactions.js";`,
    `declare const tx: Transaction;`,
    `@eventKind("A", { freeText: ["grounds"] }) class A extends DeclaredEvent<{ noteId: string; grounds: string | null }> {}`,
    `@eventKind("B") class B extends DeclaredEvent<{ noteId: string; side: "FOR" | "AGAINST"; count?: number }> {}`,
    `tx.publish(A, "topic", { noteId: "1", grounds: null });`,
    `tx.publish(B, ["topic"], { noteId: "1", side: "FOR" });`,
  ];
  const WRONG = {
    "a misspelt key": `tx.publish(A, "topic", { notId: "1", grounds: null });`,
    "a misspelt optional key in a variable": `const one = { noteId: "1", side: "FOR", cuont: 1 } as const; tx.publish(B, "topic", one);`,
    "a missing key": `tx.publish(A, "topic", { noteId: "1" });`,
    "a value of another type": `tx.publish(B, "topic", { noteId: "1", side: "ABSTAIN" });`,
    "reading a misspelt key": `class C extends A { read() { return this.payload.ground; } }`,
    "a text that is not listed": `@eventKind("D") class D extends DeclaredEvent<{ grounds: string | null }> {}`,
    "an optional text that is not listed": `@eventKind("E") class E extends DeclaredEvent<{ note?: string }> {}`,
    "a misspelt free-text key": `@eventKind("F", { freeText: ["reason"] }) class F extends DeclaredEvent<{ noteId: string }> {}`,
    "texts in a list": `@eventKind("G", { freeText: ["words"] }) class G extends DeclaredEvent<{ words: string[] }> {}`,
    "a text in an object": `@eventKind("H") class H extends DeclaredEvent<{ ruling: { text: string } }> {}`,
    "a value that JSON does not keep": `class I extends DeclaredEvent<{ closesAt: Date }> {}`,
    "a class that needs more keys": `const smaller: EventClass<{ noteId: string }> = A;`,
  };

  it("accepts events as they are declared, and refuses each mistake", () => {
    writeFileSync(join(folder, "events.mts"), [...RIGHT, ...Object.values(WRONG)].join("\n"));
    const compilerOptions = {
      incremental: false,
      tsBuildInfoFile: null,
      noUnusedLocals: false,
      typeRoots: [join(root, "node_modules/@types")],
    };
    const config = { extends: join(root, "tsconfig.json"), compilerOptions, include: ["events.mts"] };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    const tsc = join(root, "node_modules/typescript-7/bin/tsc");
    const { stdout } = spawnSync(process.execPath, [tsc, "--pretty", "false"], { cwd: folder, encoding: "utf8" });
    const lines = [...RIGHT, ...Object.keys(WRONG)];
    const refused = [...stdout.matchAll(/^\S.*/gm)].map(([error]) => {
      const line = /^events\.mts\((\d+),/.exec(error)?.[1];
      return line ? lines[Number(line) - 1] : error;
    });
    expect([...new Set(refused)]).toEqual(Object.keys(WRONG));
  });
});

describe("the declarations of events", () => {
  it("are all listed in the module.ts of their folder", () => {
    const src = join(root, "src");
    const files = readdirSync(src, { recursive: true, encoding: "utf8" }).filter((one) => one.endsWith(".events.ts"));
    const unlisted = files.filter((file) => {
      const [layer, module, ...path] = file.replace(/\.ts$/, ".js").split("/");
      const source = readFileSync(join(src, layer!, module!, "module.ts"), "utf8");
      const name = new RegExp(`import \\* as (\\w+) from "./${path.join("/")}"`).exec(source)?.[1];
      return !/events: \[([^\]]*)\]/.exec(source)?.[1]!.match(/\w+/g)!.includes(name!);
    });
    expect(files.length).toBeGreaterThan(10);
    expect(unlisted).toEqual([]);
  });

  it("may not use a stored name twice", () => {
    @eventKind("SAME")
    class One extends DeclaredEvent {}
    @eventKind("SAME")
    class Other extends DeclaredEvent {}
    expect(() => declarationsIn([{ One }, { Other }])).toThrow("Two classes declare the event SAME.");
  });
});

it("hashes every text but ids in an event that no module lists", () => {
  const noteId = "018f0000-0000-7000-8000-000000000001";
  expect(withoutFreeText({ noteId, count: 2, remark: "Out of order" }, undefined)).toEqual({
    noteId,
    count: 2,
    remark: { salt: expect.any(String), hash: expect.stringMatching(/^[0-9a-f]{64}$/) },
  });
});
