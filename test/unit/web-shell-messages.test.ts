import { beforeAll, describe, expect, it } from "@jest/globals";
import { enumLabel, errorMessage, outcomeOf } from "../../clients/web/src/parts/forms/action.js";
import { languageOfPath, pathIn, takeCode } from "../../clients/web/src/parts/routes.js";
import { ConferenceTimes, day, days, list, minutes, number } from "../../clients/web/src/messages/formats.js";
import {
  isKey,
  loadMessages,
  type Language,
  LANGUAGES,
  setLanguage,
  t,
} from "../../clients/web/src/messages/messages.js";

const page = { lang: "", dir: "" };
const place = { hash: "", pathname: "/en/table/1", search: "?x=1" };
const addresses: string[] = [];
const paris = new ConferenceTimes({ timeZone: "Europe/Paris", city: "Lyon" });
beforeAll(() => {
  const globals = {
    document: { documentElement: page },
    location: place,
    history: { replaceState: (_state: unknown, _title: string, address: string) => addresses.push(address) },
  };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
});

describe("the language", () => {
  it("also changes for messages that begin to load during the change", async () => {
    await Promise.all([setLanguage("fr"), loadMessages("refusals")]);
    expect(t("refusal.AMENDMENTS_PENDING")).toBe(
      "Il faut d’abord régler les amendements et les modifications proposées.",
    );
  });

  it("changes the messages and the direction of the page", async () => {
    const results: unknown[] = [];
    for (const language of LANGUAGES) {
      await setLanguage(language);
      results.push([page.lang, page.dir, t("choice.FOR")]);
    }
    expect(results).toEqual([
      ["ar", "rtl", "نعم"],
      ["en", "ltr", "Yes"],
      ["fr", "ltr", "Oui"],
      ["es", "ltr", "Sí"],
    ]);
  });

  it("isolates names that are written in the other direction", async () => {
    await setLanguage("ar");
    expect(t("item.originates", { sources: "Closing session" })).toContain("\u2068Closing session\u2069");
    expect(t("item.originates", { sources: "الجلسة" })).not.toContain("\u2068");
    await setLanguage("en");
    expect(t("item.originates", { sources: "Plenary" })).toBe("Originates from Plenary");
    expect(t("item.originates", { sources: "الجلسة" })).toContain("\u2068الجلسة\u2069");
  });

  it.each(LANGUAGES)("writes numbers, times and lists with 0-9 in %s", async (language: Language) => {
    await setLanguage(language);
    const at = "2026-11-27T14:03:20Z";
    const all = [
      number(1_234_567),
      paris.clock(at),
      paris.moment(at),
      day("2026-11-27"),
      minutes(84),
      list(["a", "b"]),
    ];
    expect(all.join(" ")).not.toMatch(/[^\P{Nd}0-9]/u);
    expect(number(1_234_567).replaceAll(/\D/g, "")).toBe("1234567");
    expect(paris.clock(at)).toContain("15:03:20");
    expect(paris.moment(at)).toMatch(/27.*15:03/);
    expect(day("2026-11-27")).toMatch(/27/);
    expect(days("2026-11-27", "2026-11-27")).toMatch(/^27\D+2026$/);
    expect(days("2026-11-27", "2026-11-29")).toMatch(/^27\s?–\s?29\D+2026$/);
  });

  it("finds the next moment at which the clocks of the conference show a time", () => {
    const next = (time: string, now: string): string => paris.next(time, Date.parse(now));
    expect(next("14:00", "2027-05-11T10:20:30Z")).toBe("2027-05-11T12:00:00.000Z");
    expect(next("09:30", "2027-05-11T10:20:30Z")).toBe("2027-05-12T07:30:00.000Z");
    expect(next("00:15", "2027-01-11T22:50:00Z")).toBe("2027-01-11T23:15:00.000Z");
  });

  it("formats times in the time zone of the conference, also at midnight and when the clocks change", async () => {
    await setLanguage("en");
    const at = (timeZone: string, time: string): string => new ConferenceTimes({ timeZone, city: "X" }).moment(time);
    const times = [
      at("Europe/Paris", "2019-04-09T21:59:59Z"),
      at("Europe/Paris", "2019-04-09T22:00:00Z"),
      at("Europe/Paris", "2019-03-31T00:59:00Z"),
      at("Europe/Paris", "2019-03-31T01:00:00Z"),
      at("Asia/Seoul", "2019-12-31T15:00:00Z"),
      at("America/Bogota", "2020-01-01T04:59:00Z"),
    ];
    expect(times.map((time) => time.replace(" (X time)", ""))).toEqual([
      "9 Apr 2019, 23:59",
      "10 Apr 2019, 00:00",
      "31 Mar 2019, 01:59",
      "31 Mar 2019, 03:00",
      "1 Jan 2020, 00:00",
      "31 Dec 2019, 23:59",
    ]);
  });

  it("formats durations as whole seconds, never below zero", () => {
    expect([84, 60, 59.2, 7, 0.1, 0, -3, 3_600].map(minutes)).toEqual([
      "01:24",
      "01:00",
      "01:00",
      "00:07",
      "00:01",
      "00:00",
      "00:00",
      "60:00",
    ]);
  });
});

describe("the result of an action", () => {
  const rejected = (parts: object) => ({ openBallot: { __typename: "QuorumNotMet", message: "in English", ...parts } });

  it("is done, refused or unanswered", async () => {
    await setLanguage("en");
    const done = { __typename: "Mutation", openBallot: { __typename: "OpenBallotSuccess", ballot: { id: "b1" } } };
    expect(outcomeOf(done, undefined, paris)).toEqual({ kind: "done", success: done.openBallot });
    expect(
      outcomeOf(rejected({ code: "QUORUM_NOT_MET", presentCount: 9, requiredCount: 11 }), undefined, paris),
    ).toMatchObject({
      kind: "refused",
      reason: "QUORUM_NOT_MET",
      message: "Too few to decide: 9 present, 11 needed.",
    });
    expect(outcomeOf(undefined, undefined, paris)).toEqual({ kind: "unanswered", message: t("refusal.UNANSWERED") });
    expect(outcomeOf(undefined, "UNAVAILABLE", paris)).toEqual({
      kind: "unanswered",
      message: t("refusal.UNAVAILABLE"),
    });
  });

  it("has a message in the current language, with formatted times and languages", async () => {
    await setLanguage("fr");
    expect(errorMessage("LANGUAGE_GATE_CLOSED", { missing: ["AR", "ES"] }, paris)).toContain("arabe et espagnol");
    expect(errorMessage("BALLOT_CLOSED", { closedAt: "2026-11-27T14:03:20Z" }, paris)).toMatch(/clos à 15:03:20\b/);
    expect(errorMessage("TOO_MANY_ATTEMPTS", { retryAfterSeconds: 1 }, paris)).toMatch(/Attendez 1 seconde\.$/);
    await loadMessages("refusals");
    const objects = [{ symbol: "AFR/R.1/A.1" }, { symbol: "AFR/R.1/A.2" }];
    expect(errorMessage("INVALID_STATE", { reason: "AMENDMENTS_PENDING", objects }, paris)).toBe(
      "Il faut d’abord régler les amendements et les modifications proposées. (AFR/R.1/A.1 et AFR/R.1/A.2)",
    );
  });

  it("adds the server's English message for an unknown error code, and the raw value for an unknown enum value", async () => {
    await setLanguage("en");
    expect(errorMessage("NEWER_THAN_THIS_PAGE", {}, paris, "The server's sentence.")).toBe(
      `${t("refusal.UNKNOWN")} The server says: The server's sentence.`,
    );
    expect(errorMessage("INVALID_STATE", { reason: "NEWER_THAN_THIS_PAGE" }, paris)).toBe(t("refusal.INVALID_STATE"));
    expect(errorMessage("NEWER_THAN_THIS_PAGE", {}, paris)).toBe(t("refusal.UNKNOWN"));
    expect([enumLabel("tableState", "OPEN"), enumLabel("tableState", "TO_COME")]).toEqual(["In session", "TO_COME"]);
    expect([isKey("choice.FOR"), isKey("choice.MAYBE")]).toEqual([true, false]);
  });
});

describe("paths", () => {
  it("contain the language, else the language of the page is used", () => {
    page.lang = "fr";
    expect(["/ar/table/1", "/es", "/table/1", "/"].map(languageOfPath)).toEqual(["ar", "es", "fr", "fr"]);
    page.lang = "xx";
    expect(languageOfPath("/")).toBe("en");
  });

  it("can be changed to another language", () => {
    const places = ["/en/table/1", "/en", "/", "/table/1"];
    expect(places.map((path) => pathIn("ar", path))).toEqual(["/ar/table/1", "/ar", "/ar", "/ar/table/1"]);
  });

  it("no longer contain the access code after it was read", () => {
    place.hash = "#code=abc-123";
    expect(takeCode()).toBe("abc-123");
    expect(addresses).toEqual(["/en/table/1?x=1"]);
    place.hash = "";
    expect([takeCode(), addresses.length]).toEqual([null, 1]);
  });
});
