import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { Drafts } from "../../clients/web/src/api/drafts.js";

type Listener = (event: { key: string | null; newValue: string | null }) => void;

/** A browser: each tab has a storage of its own, and all share another one, which tells the other tabs about changes. */
class Browser {
  readonly entries = new Map<string, string>();
  isFull = false;
  private readonly listeners = new Map<object, Listener>();

  openTab(own = new Map<string, string>()): { readonly drafts: Drafts; readonly own: Map<string, string> } {
    const tab = {};
    const tell = (key: string, newValue: string | null): void => {
      for (const [other, listener] of this.listeners) if (other !== tab) listener({ key, newValue });
    };
    const lasting = storageOf(this.entries, () => this.isFull, tell);
    Object.assign(globalThis, {
      addEventListener: (_: "storage", listener: Listener) => this.listeners.set(tab, listener),
    });
    return {
      drafts: new Drafts(
        storageOf(own, () => this.isFull),
        lasting,
      ),
      own,
    };
  }
}

function storageOf(
  entries: Map<string, string>,
  isFull: () => boolean,
  tell: (key: string, value: string | null) => void = () => undefined,
): Storage {
  return {
    get length() {
      return entries.size;
    },
    key: (place: number) => [...entries.keys()][place] ?? null,
    getItem: (key: string) => entries.get(key) ?? null,
    setItem: (key: string, value: string) => {
      if (isFull()) throw new Error("QuotaExceededError");
      entries.set(key, value);
      tell(key, value);
    },
    removeItem: (key: string) => void (entries.delete(key) && tell(key, null)),
  } as unknown as Storage;
}

const before = globalThis.addEventListener;
let browser: Browser;
/** Opens a tab in which somebody is signed in. */
const openTabOf = (accountId: string): Drafts => {
  const { drafts } = browser.openTab();
  drafts.open(accountId);
  return drafts;
};
const textOf = (drafts: Drafts, name = "comment 1"): string | undefined => drafts.get(name)?.text;
beforeEach(() => void (browser = new Browser()));
afterEach(() => {
  Object.assign(globalThis, { addEventListener: before });
  jest.useRealTimers();
});

describe("drafts", () => {
  it("are kept with their idempotency key when the page is reloaded", () => {
    const { drafts, own } = browser.openTab();
    drafts.open("amina");
    drafts.write("comment 1", "We agree");
    const { key } = drafts.get("comment 1")!;
    drafts.write("comment 1", "We agree.");
    expect(drafts.get("comment 1")!.key).not.toBe(key);
    expect(browser.openTab(own).drafts.get("comment 1")).toMatchObject(drafts.get("comment 1")!);
  });

  it("can be empty, unlike those of which nothing remains", () => {
    const drafts = openTabOf("amina");
    drafts.write("text 1", "", "Recommends a desk.");
    expect(drafts.get("text 1")).toMatchObject({ text: "", before: "Recommends a desk." });
    drafts.write("text 1", null);
    expect([drafts.get("text 1"), drafts.names(), browser.entries.size]).toEqual([undefined, "", 0]);
  });

  it("are removed when they were sent, but not if the text has changed since", () => {
    const drafts = openTabOf("amina");
    drafts.write("comment 1", "First");
    const sent = drafts.get("comment 1")!.key;
    drafts.write("comment 1", "First and second");
    drafts.remove("comment 1", sent);
    expect(textOf(drafts)).toBe("First and second");
    drafts.remove("comment 1", drafts.get("comment 1")!.key);
    expect(textOf(drafts)).toBeUndefined();
  });

  it("are shown in the other tabs of the same person, which do not overwrite each other's drafts", () => {
    const [one, two, other] = [openTabOf("amina"), openTabOf("amina"), openTabOf("bakari")];
    one.write("comment 1", "In the first tab");
    two.write("comment 2", "In the second tab");
    for (const drafts of [one, two, openTabOf("amina")])
      expect([textOf(drafts), textOf(drafts, "comment 2")]).toEqual(["In the first tab", "In the second tab"]);
    expect(other.names()).toBe("");
  });

  it("can be written while the storage is full, without losing what other tabs have stored", () => {
    const [one, two] = [openTabOf("amina"), openTabOf("amina")];
    one.write("comment 1", "Stored");
    browser.isFull = true;
    two.write("comment 2", "Not stored");
    two.write("comment 1", "Stored, and more");
    expect([textOf(two), textOf(two, "comment 2")]).toEqual(["Stored, and more", "Not stored"]);
    expect(textOf(openTabOf("amina"))).toBe("Stored");
    two.open("amina"); // The same person signs in again.
    expect(textOf(two, "comment 2")).toBe("Not stored");
  });

  it("do not stay in the tab when another person signs in, even if the storage is full", () => {
    const { drafts, own } = browser.openTab();
    drafts.open("amina");
    drafts.write("comment 1", "We agree");
    browser.isFull = true;
    drafts.open("bakari");
    expect(drafts.names()).toBe("");
    expect(browser.openTab(own).drafts.names()).toBe("");
  });

  it("are removed in all tabs on signing out, also those that did not fit into the storage", () => {
    const { drafts: one, own } = browser.openTab();
    one.open("amina");
    const [two, other] = [openTabOf("amina"), openTabOf("bakari")];
    one.write("comment 1", "Stored");
    other.write("comment 1", "Of another person");
    browser.isFull = true;
    two.write("comment 2", "Not stored");
    browser.isFull = false;
    one.clear();
    expect([one.names(), two.names(), textOf(other)]).toEqual(["", "", "Of another person"]);
    expect(own.size).toBe(0);
    expect(openTabOf("amina").names()).toBe("");
  });

  it("end after a week, also those of other people", () => {
    jest.useFakeTimers({ now: new Date("2026-11-02") });
    openTabOf("amina").write("comment 1", "We agree");
    jest.setSystemTime(new Date("2026-11-08"));
    expect(textOf(openTabOf("amina"))).toBe("We agree");
    jest.setSystemTime(new Date("2026-11-10"));
    openTabOf("bakari");
    expect(browser.entries.size).toBe(0);
  });

  it("end after a week in an open tab too, when the person signs in again", () => {
    jest.useFakeTimers({ now: new Date("2026-11-02") });
    const drafts = openTabOf("amina");
    drafts.write("comment 1", "We agree");
    jest.setSystemTime(new Date("2026-11-10"));
    drafts.write("comment 2", "We object");
    drafts.open("amina");
    expect(drafts.names()).toBe("comment 2");
  });

  it("are removed if they are damaged", () => {
    browser.entries.set("rotunda.draft.amina.comment 1", "{not json");
    browser.openTab();
    expect(browser.entries.size).toBe(0);
  });
});
