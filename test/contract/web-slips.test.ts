/** What if this was a slip? Each mutation of the web app has its answer in one of the three tables in slips/. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { Kind, OperationTypeNode, parse } from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { messagesOf, PARTS } from "../support/web-catalogues.js";
import { HARMLESS } from "./slips/harmless.js";
import { QUESTIONS } from "./slips/questions.js";
import { WAYS_BACK } from "./slips/ways-back.js";

/** The ways in which an English message says that there is a way back, or that there is none. */
const SAYS_WAY_BACK =
  /cannot be (undone|changed|taken back|opened again)|cannot become private again|never works again|Nobody can change|only another \w+ can change|can (reopen|cancel|put .* back|bring it back)|(can|possible to) [^.]* again/;

const mutations = filesIn("schema/operations/web", /\.graphql$/).flatMap(({ text }) =>
  parse(text).definitions.flatMap((one) =>
    one.kind === Kind.OPERATION_DEFINITION && one.operation === OperationTypeNode.MUTATION ? one.name!.value : [],
  ),
);
const sources = filesIn("clients/web/src", /^(?!api\/generated).*\.tsx?$/);
const english = new Map(PARTS.flatMap((part) => Object.entries(messagesOf(part, "en"))));
const classified = [WAYS_BACK, QUESTIONS, HARMLESS].flatMap((table) => Object.keys(table));

function filesIn(folder: string, names: RegExp): { name: string; text: string }[] {
  const directory = join(packageRoot(), folder);
  return readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((name) => names.test(name))
    .map((name) => ({ name, text: readFileSync(join(directory, name), "utf8") }));
}

/** The pages before the sign-in send their operations as plain text, without `Document` in the name. */
function foldersThatSend(mutation: string): string[] {
  const words = new RegExp(`\\b${mutation}(Document)?\\b`);
  return sources.filter(({ text }) => words.test(text)).map(({ name }) => dirname(name));
}

describe("a slip in the web app", () => {
  it("is thought of for each mutation: it has a way back, a question, or a reason why it is harmless", () => {
    expect(mutations.filter((name) => !classified.includes(name))).toEqual([]);
  });

  it("has one answer for each mutation, and none for a mutation that the web app does not send", () => {
    expect(classified.filter((name, index) => classified.indexOf(name) !== index)).toEqual([]);
    expect(classified.filter((name) => !mutations.includes(name) || foldersThatSend(name).length === 0)).toEqual([]);
  });

  it("is put right by a mutation that the web app sends", () => {
    const missing = Object.entries(WAYS_BACK).filter(
      ([, back]) => !mutations.includes(back) || foldersThatSend(back).length === 0,
    );
    expect(missing).toEqual([]);
  });

  it.each(Object.entries(QUESTIONS))(
    "with %s is preceded by %s, which says whether there is a way back",
    (name, key) => {
      expect(english.get(key)).toMatch(SAYS_WAY_BACK);
      const folders = foldersThatSend(name);
      const near = sources.filter((file) => folders.includes(dirname(file.name)));
      const imported = sources.filter((file) =>
        near.some(({ text }) => text.includes(file.name.replace(/tsx?$/, "js"))),
      );
      expect([...near, ...imported].some(({ text }) => text.includes(`"${key}"`))).toBe(true);
    },
  );
});
