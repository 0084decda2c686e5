import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { type GraphQLEnumType, parse, TypeInfo, visit, visitWithTypeInfo } from "graphql";
import type { CombinedError } from "urql";
import { ConferenceTimes } from "../../clients/web/src/messages/formats.js";
import { isKey, loadMessages, setLanguage } from "../../clients/web/src/messages/messages.js";
import { listRefusal } from "../../clients/web/src/pages/secretariat/enrolment/list-refusal.js";
import { warningSentence } from "../../clients/web/src/pages/secretariat/new-conference/warning-sentence.js";
import { errorMessage } from "../../clients/web/src/parts/forms/action.js";
import { causeOf } from "../../clients/web/src/parts/failure.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { builtSchema } from "../support/built-schema.js";

/** The English fields that the app asks for. Each has an enum with messages of the app, or is no refusal. */
const ENGLISH_FIELDS: Readonly<Record<string, readonly [prefix: string, enumType: string] | null>> = {
  "DomainError.message": ["refusal", "ErrorReason"],
  "InvalidInput.message": ["listProblem", "DelegateListProblemKind"],
  "EnrolmentRow.message": ["lineProblem", "EnrolmentProblem"],
  "OpenBallotSuccess.warnings": null,
  "RecountFinding.expected": null,
  "RecountFinding.found": null,
  "Rehearsal.message": null,
  "RehearsalAccess.role": null,
  "VotingPlace.reason": null,
};

const message = "The server's sentence.";
const times = new ConferenceTimes({ timeZone: "UTC", city: "Lyon" });
const valuesOf = (type: string): string[] =>
  (builtSchema.getType(type) as GraphQLEnumType).getValues().map(({ name }) => name);

beforeAll(async () => {
  Object.defineProperty(globalThis, "document", { value: { documentElement: {} }, configurable: true });
  await setLanguage("ar");
  await loadMessages("refusals");
});

describe("the English sentences of the server", () => {
  it("are all known, so that somebody decides what stands for a new one in other languages", () => {
    const folder = join(packageRoot(), "schema/operations/web");
    const selected = new Set<string>();
    for (const file of readdirSync(folder).filter((name) => name.endsWith(".graphql"))) {
      const types = new TypeInfo(builtSchema);
      const Field = (): void => {
        const { name, description } = types.getFieldDef()!;
        if (name === "message" || /\(English\)|in English|English (text|sentence)/.test(description ?? ""))
          selected.add(`${types.getParentType()!.name}.${name}`);
      };
      visit(parse(readFileSync(join(folder, file), "utf8")), visitWithTypeInfo(types, { Field }));
    }
    expect([...selected].sort()).toEqual(Object.keys(ENGLISH_FIELDS).sort());
  });

  it("have a message of the app for each of their kinds", () => {
    const keys = Object.values(ENGLISH_FIELDS).flatMap((kinds) =>
      kinds ? valuesOf(kinds[1]).map((value) => `${kinds[0]}.${value}`) : [],
    );
    expect(keys.filter((key) => !isKey(key))).toEqual([]);
  });

  it("stand only after a sentence in the language of the page, also if the page does not know their kind", () => {
    const failed = (code: string) =>
      ({ graphQLErrors: [{ message, extensions: { code } }] }) as unknown as CombinedError;
    const shown = [
      ...["NEW", "INTERNAL_SERVER_ERROR", "BAD_USER_INPUT", "FORBIDDEN"].map((code) => causeOf(failed(code))),
      ...["NEW", ...valuesOf("ErrorReason")].flatMap((reason) =>
        ["NEW", "INVALID_INPUT"].flatMap((code) => {
          const refusal = { code, reason, message, field: "file" };
          return [errorMessage(code, refusal, times, message), listRefusal(refusal, times)];
        }),
      ),
    ];
    expect(shown.filter((sentence) => !/\p{Script=Arabic}/u.test(sentence.split(message)[0]!))).toEqual([]);
  });

  it("are not shown for the warnings of an import, which name the places to check in a text", () => {
    expect(valuesOf("ImportWarningKind").filter((kind) => !isKey(`warning.${kind}`))).toEqual([]);
    const warning = { kind: "TEXT_UNCLEAR", path: "", subjects: ["Water"], notes: null, noteCount: null } as const;
    const notes = [{ kind: "RENUMBERED", line: 7, typed: "4.", label: "2." }] as const;
    expect(warningSentence([{ ...warning, notes, noteCount: 6 }])).toMatch(
      /^[^a-z]*\u2068Water\u2069[^a-z]*7[^a-z]*\u20684\.\u2069[^a-z]*\u20682\.\u2069[^a-z]*5\.$/,
    );
    expect(warningSentence([warning])).toContain("سيصبح فقرة واحدة");
  });

  it("are not shown for a list of delegates, whose message names the sheet and the lines", () => {
    const listProblem = { kind: "DIFFERENT_HEADINGS", numbers: [3, 17], sheet: "أفريقيا" };
    const sentence = listRefusal({ code: "INVALID_INPUT", reason: "VALUE_INVALID", message, listProblem }, times);
    expect(sentence).toMatch(/^[^a-z]*أفريقيا[^a-z]*3[^a-z]*17[^a-z]*$/);
  });
});
