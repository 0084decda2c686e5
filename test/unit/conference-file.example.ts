import { readFileSync } from "node:fs";
import {
  type ConferenceFile,
  type Problem,
  readConferenceFile,
} from "../../src/domain/conference-import/file/conference-file.rules.js";

const root = new URL("../../", import.meta.url);
export const source = (path: string) => readFileSync(new URL(path, root), "utf8");
export const EXAMPLE = source("data/example-conference.json");

/** A new value for the example at a JSON pointer. `undefined` removes the value. */
export type Change = readonly [pointer: string, value: unknown];

export function exampleWith(...changes: Change[]): string {
  const file: unknown = JSON.parse(EXAMPLE);
  for (const [pointer, value] of changes) {
    const steps = pointer.split("/").slice(1);
    const last = steps.pop() ?? "";
    const parent = steps.reduce((at, step) => Reflect.get(at as object, step) as unknown, file) as object;
    if (value === undefined) Reflect.deleteProperty(parent, last);
    else if (Array.isArray(parent) && last === "-") parent.push(value);
    else Reflect.set(parent, last, value);
  }
  return JSON.stringify(file);
}

export function problemsOf(text: string): ReturnType<typeof inEnglish>[] {
  const reading = readConferenceFile(text);
  return reading.ok ? [] : reading.problems.map(inEnglish);
}

export const inEnglish = ({ pointer, sentence, kind }: Problem) => ({ pointer, message: sentence.en, kind });

export function pointersOf(...changes: Change[]): string[] {
  return problemsOf(exampleWith(...changes)).map(({ pointer }) => pointer);
}

export function fileOf(text: string): ConferenceFile {
  const reading = readConferenceFile(text);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems, null, 1));
  return reading.file;
}
