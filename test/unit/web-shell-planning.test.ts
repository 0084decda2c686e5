import { describe, expect, it } from "@jest/globals";
import { mergeThemes } from "../../clients/web/src/pages/secretariat/consultation/merge-themes.js";
import type { ThemeValues } from "../../clients/web/src/features/consultation/types.js";
import {
  type AgendaDraft,
  type ItemValues,
  noteSent as noteSentItem,
  rebaseAgenda,
} from "../../clients/web/src/pages/agenda/agenda-changes.js";
import {
  type Change,
  identifySaved,
  noteSent,
  type Plan,
  valuesOf,
} from "../../clients/web/src/pages/secretariat/programme/programme-changes.js";
import { rebase } from "../../clients/web/src/parts/forms/rebase.js";
import { readTitles, titleIn, type Titles, writeTitles } from "../../clients/web/src/features/planning/titles.js";

describe("titles in several languages", () => {
  /** Returns what the API shows for titles that were written. */
  const shown = (titles: Titles) => {
    const original = writeTitles(titles).title!;
    const { AR: ar = original, EN: en = original, FR: fr = original, ES: es = original } = titles;
    return { originalTitle: original, ar, en, fr, es };
  };

  it.each<Titles>([
    { EN: "Lunch" },
    { EN: "Lunch", FR: "Déjeuner", ES: "Almuerzo", AR: "الغداء" },
    { FR: "Déjeuner", AR: "الغداء", EN: "Lunch" },
    { AR: "الغداء" },
  ])("are the same after they were saved and read again: %j", (titles) => {
    expect(readTitles(shown(titles))).toEqual(titles);
  });

  it("leave out empty texts, and show another language instead", () => {
    const titles = { EN: " ", FR: "Déjeuner" };
    expect(writeTitles(titles)).toEqual({ title: "Déjeuner", titleTranslations: [] });
    expect(titleIn(titles, "EN")).toBe("Déjeuner");
    expect(writeTitles({}).title).toBeNull();
  });
});

it("rebase() keeps the user's values and takes over those that only others have changed", () => {
  const seen = { room: "A", time: 9, languages: ["EN"] };
  const mine = { ...seen, room: "B" };
  const present = { room: "C", time: 10, languages: ["EN", "FR"] };
  expect(rebase(seen, mine, present)).toEqual({ ...present, room: "B" });
});

describe("rebaseAgenda()", () => {
  const item = (id: string, minutes: number | null = null): ItemValues => ({
    id,
    titles: { EN: id },
    kind: "DISCUSSION",
    minutes,
    sittingId: null,
  });
  const seen = ["a", "b", "c"].map((id) => item(id));
  const rebased = (items: ItemValues[], present: ItemValues[]): AgendaDraft =>
    rebaseAgenda({ seen, items, changedByOthers: [] }, present);
  const ids = ({ items }: AgendaDraft): string => items.map(({ id }) => id).join(" ");
  const [a, b, c] = seen as [ItemValues, ItemValues, ItemValues];

  it("puts the items that others have added where they have put them", () => {
    expect(ids(rebased([c, a, b], [a, item("x"), b, c]))).toBe("c a x b");
    expect(ids(rebased([a, b, item("new 1"), c], [item("x"), a, b, c]))).toBe("x a b new 1 c");
  });

  it("keeps the order of others, unless the user has moved something", () => {
    expect(ids(rebased([item("a", 5), b, c], [c, b, a]))).toBe("c b a");
    expect(ids(rebased([b, a, c], [c, b, a]))).toBe("b a c");
  });

  it("removes what one of them has removed, but keeps what the user has written in it", () => {
    expect(ids(rebased([a, c], [a, b, c]))).toBe("a c");
    expect(ids(rebased([a, b, item("c", 5)], [a]))).toBe("a new c");
  });

  it("names the items that others have changed", () => {
    expect(rebased([a, b, c], [item("a", 5), c, item("x")]).changedByOthers).toEqual(["a", "x", "b"]);
  });

  it("finds new items that were saved although the response was lost, and keeps later changes", () => {
    const sent = [item("a", 5), c, item("new 1"), { ...item("new 1"), id: "new 2" }].map(noteSentItem);
    const present = [item("a", 5), c, ...["x", "y"].map((id) => ({ ...item("new 1"), id }))];
    const saved = rebased(sent.with(3, { ...sent[3]!, minutes: 7 }), present);
    expect(ids(saved)).toBe("a c x y");
    expect(saved.items.map(({ minutes }) => minutes)).toEqual([5, null, null, 7]);
    expect(saved.changedByOthers).toEqual([]);
  });
});

describe("a new sitting whose save had no response", () => {
  const title = { originalTitle: "Lunch", ar: "Lunch", en: "Lunch", fr: "Lunch", es: "Lunch" };
  const sitting = (id: string) =>
    ({
      id,
      ...title,
      roundTable: null,
      kind: "BREAK",
      room: null,
      startsAt: null,
      endsAt: null,
      interpretation: [],
      isCancelled: false,
    }) as unknown as Plan["sittings"][number];
  const plan = (...ids: string[]): Plan => ({ roundTables: [], sittings: ids.map(sitting) }) as unknown as Plan;
  const values = valuesOf(sitting("a"), plan());
  const change: Change = { id: "new 1", seen: null, values: { ...values, titles: { EN: "Lunch", FR: "Lunch" } } };

  it("is found in the programme, and later changes are kept", () => {
    const [sent] = noteSent([change], plan()) as [Change];
    const changed = { ...sent, values: { ...values, room: "Garden" } };
    expect(identifySaved([changed], plan("a"))).toEqual([{ id: "a", seen: values, values: changed.values }]);
  });

  it("stays new if it was not saved", () => {
    expect(identifySaved([change], plan("a"))).toEqual([change]);
    expect(identifySaved(noteSent([change], plan("a")), plan("a"))).toEqual([change]);
  });
});

describe("themes that two colleagues file at the same time", () => {
  const theme = (title: string, ...delegationIds: string[]): ThemeValues => ({ titles: { EN: title }, delegationIds });

  it("contain what each of them has added, and lose what one has removed and the other has not touched", () => {
    const seen = [theme("Training", "a", "b"), theme("Old"), theme("Borders", "a")];
    const mine = [theme("Training", "b", "c"), theme("Old"), theme("Mine")];
    const present = [theme("Training", "a", "b", "d"), theme("Borders", "a", "e"), theme("Theirs")];
    expect(mergeThemes(seen, mine, present)).toEqual([
      theme("Training", "b", "d", "c"),
      theme("Mine"),
      theme("Borders", "a", "e"), // removed by one, but changed by the other
      theme("Theirs"),
    ]);
    expect(mergeThemes(seen, mine, seen)).toBe(mine);
  });
});
