import { MOST_COUNTED, pointerTo } from "../../conference/checks/problem.rules.js";
import { SYNTAX } from "./sentences/source.rules.js";
import { oneOf, type Sentence } from "../../../platform/kernel/sentence.js";

/** Maximum nesting, so that the recursion below cannot exhaust the stack. The format needs 8 levels. */
const MAXIMUM_DEPTH = 64;
const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
const LITERAL = /true|false|null/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;

export interface JsonScanResult {
  /**
   * The first syntax error; null if the text is valid JSON. Line and column count from 1, the column in UTF-16 code
   * units.
   */
  syntaxError: { line: number; column: number; cause: Sentence } | null;
  /** JSON pointers to keys that occur again in the same object. */
  duplicates: string[];
}

/**
 * Finds the position of a syntax error, which JSON.parse often does not report, and duplicate keys, of which JSON.parse
 * silently keeps the last.
 */
export function scanJson(text: string): JsonScanResult {
  const scanner = new JsonScanner(text);
  try {
    scanner.document();
    return { syntaxError: null, duplicates: scanner.duplicates };
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    return { syntaxError: { ...positionOf(text, error.at), cause: error.sentence }, duplicates: scanner.duplicates };
  }
}

class JsonSyntaxError extends Error {
  constructor(
    readonly at: number,
    readonly sentence: Sentence,
  ) {
    super(sentence.en);
  }
}

function positionOf(text: string, at: number): { line: number; column: number } {
  const before = text.slice(0, at).split(/\r\n|\n|\r/);
  return { line: before.length, column: (before.at(-1) ?? "").length + 1 };
}

class JsonScanner {
  readonly duplicates: string[] = [];
  private at = 0;
  private readonly path: (string | number)[] = [];

  constructor(private readonly text: string) {}

  document(): void {
    this.value();
    this.space();
    if (this.at < this.text.length) this.fail(SYNTAX.end);
  }

  private value(): void {
    this.space();
    const first = this.text[this.at];
    if (first === "{") this.nested(() => this.object());
    else if (first === "[") this.nested(() => this.array());
    else if (first === '"') this.string();
    else if (!this.matches(NUMBER) && !this.matches(LITERAL)) this.fail(SYNTAX.value);
  }

  private nested(read: () => void): void {
    if (this.path.length >= MAXIMUM_DEPTH)
      throw new JsonSyntaxError(this.at, SYNTAX.tooDeep({ maximum: MAXIMUM_DEPTH }));
    read();
  }

  private object(): void {
    const keys = new Set<string>();
    this.sequence("}", () => {
      if (this.text[this.at] !== '"') this.fail(SYNTAX.key);
      const key = this.string();
      this.path.push(key);
      if (keys.has(key) && this.duplicates.length < MOST_COUNTED) this.duplicates.push(pointerTo(this.path));
      keys.add(key);
      this.space();
      this.expect(":");
      this.value();
      this.path.pop();
    });
  }

  private array(): void {
    let index = 0;
    this.sequence("]", () => {
      this.path.push(index++);
      this.value();
      this.path.pop();
    });
  }

  /** Reads the items of an object or array, from the opening to the closing bracket. */
  private sequence(end: string, item: () => void): void {
    this.at += 1;
    this.space();
    if (this.text[this.at] === end) {
      this.at += 1;
      return;
    }
    for (;;) {
      this.space();
      item();
      this.space();
      if (this.text[this.at] === end) break;
      if (this.text[this.at] !== ",") this.fail(oneOf(['","', `"${end}"`]));
      this.at += 1;
    }
    this.at += 1;
  }

  private string(): string {
    const start = this.at;
    this.at += 1;
    for (let next = this.text[this.at]; next !== '"'; next = this.text[this.at]) {
      if (next === undefined || next < " ") this.fail(SYNTAX.closingQuote);
      if (next !== "\\") this.at += 1;
      else if (!this.matches(ESCAPE)) this.fail(SYNTAX.escape);
    }
    this.at += 1;
    return JSON.parse(this.text.slice(start, this.at)) as string;
  }

  private matches(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    if (found) this.at += found[0].length;
    return found !== null;
  }

  private expect(mark: string): void {
    if (this.text[this.at] !== mark) this.fail(`"${mark}"`);
    this.at += 1;
  }

  private space(): void {
    while (this.at < this.text.length && " \t\n\r".includes(this.text.charAt(this.at))) this.at += 1;
  }

  private fail(expected: Sentence | string): never {
    const found = this.text.codePointAt(this.at);
    const what = found === undefined ? SYNTAX.end : JSON.stringify(String.fromCodePoint(found));
    throw new JsonSyntaxError(this.at, SYNTAX.unexpected({ expected, found: what }));
  }
}
