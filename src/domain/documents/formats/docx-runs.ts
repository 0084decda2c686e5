import { type IRunOptions, Tab, TextRun } from "docx";
import { directionRuns } from "../text-direction.rules.js";
import { printable } from "./printable.rules.js";

/** Returns a text as runs of one direction each, with its tabs and line breaks. */
export function runs(text: string, rightToLeft: boolean, style: IRunOptions = {}): TextRun[] {
  return runOptions(text, rightToLeft, style).map((run) => new TextRun(run));
}

export function runOptions(text: string, rightToLeft: boolean, style: IRunOptions = {}): IRunOptions[] {
  return printable(text)
    .split(/([\n\t])/)
    .flatMap((part): IRunOptions | IRunOptions[] => {
      if (part === "\n") return { break: 1 };
      if (part === "\t") return { rightToLeft, children: [new Tab()] };
      return directionRuns(part, rightToLeft).map((run) => ({ ...style, ...run }));
    });
}
