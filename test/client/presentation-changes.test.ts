import { describe, expect, it } from "@jest/globals";
import { needsReload, withEvent } from "../../clients/web/src/features/presentation/presentation-changes.js";

const question = (id: string, values: object = {}): any => ({ id, state: "OPEN", supportCount: 1, ...values });
const presentation = (open: object[], values: object = {}, hasNextPage = false): any => ({
  openQuestions: { nodes: open, pageInfo: { hasNextPage } },
  settledQuestions: { nodes: [] },
  myQuestions: [],
  shownQuestion: null,
  supportedQuestionIds: [],
  ...values,
});
const changed = (questionId: string, values: object | null): any => ({
  questionId,
  question: values && question(questionId, values),
});
const supported = (id: string, supportCount: number): any => ({ questions: [{ id, supportCount }] });

describe("a presentation in the web app", () => {
  it("sorts its questions like the server: by support, then by time", () => {
    const before = presentation([question("a"), question("b"), question("c")]);
    const after = withEvent(withEvent(before, supported("c", 2)), supported("a", 1));
    expect(after.openQuestions.nodes.map(({ id }) => id)).toEqual(["c", "a", "b"]);
  });

  it("keeps the shown question when the one before it is hidden", () => {
    const shown = withEvent(presentation([question("a"), question("b")]), changed("b", { isShown: true }));
    expect(withEvent(shown, changed("a", { isShown: false })).shownQuestion?.id).toBe("b");
    expect(withEvent(shown, changed("b", null)).shownQuestion).toBeNull();
  });

  const open = [question("a")];
  const merged = { settledQuestions: { nodes: [question("b", { state: "MERGED" })] } };
  const supports = { supportedQuestionIds: ["a"] };
  it.each([
    ["another's question is set aside", false, presentation(open), changed("a", null)],
    ["an own question is set aside", true, presentation(open, { myQuestions: open }), changed("a", null)],
    ["a question is merged", false, presentation(open), changed("a", { state: "MERGED" })],
    ["a supported question is merged", true, presentation(open, supports), changed("a", { state: "MERGED" })],
    ["a merger is undone", false, presentation(open, merged), changed("b", {})],
    ["a merger with own support is undone", true, presentation(open, { ...merged, ...supports }), changed("b", {})],
    ["a question stays below those that were loaded", false, presentation(open, {}, true), supported("z", 1)],
    ["a question rises above those that were loaded", true, presentation(open, {}, true), supported("z", 2)],
    ["few of a longer list are left", true, presentation(open, {}, true), changed("a", { state: "ANSWERED" })],
  ])("when %s, is loaded again: %s", (_what, expected, before, event) => {
    expect(needsReload(before, event)).toBe(expected);
  });
});
