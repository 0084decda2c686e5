import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { describe, expect, it } from "@jest/globals";
import type TypeScript from "typescript";
import { packageRoot } from "../../src/platform/package-root.js";
import { itForAll } from "../support/for-all.js";

declare const requireOnce: NodeJS.Require; // see test-environment.mjs
const ts = requireOnce("typescript") as typeof TypeScript;

const SOURCE = join(packageRoot(), "clients/web/src");
const filesOf = (extension: string): { file: string; text: string }[] =>
  readdirSync(SOURCE, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(extension) && !file.includes("generated"))
    .map((file) => ({ file: relative(SOURCE, join(SOURCE, file)), text: readFileSync(join(SOURCE, file), "utf8") }));

/** CSS properties that name a physical side of the screen, which is wrong in the mirrored Arabic layout. */
const PHYSICAL = [
  /^(left|right|top|bottom)$/,
  /^(margin|padding|border|scroll-margin|scroll-padding)-(left|right|top|bottom)\b/,
  /^border-(top|bottom)-(left|right)-radius$/,
  /^(min-|max-)?(width|height)$/,
];
const SIDED = /^(text-align|float|clear|caption-side)$/;

/** Returns all declarations that name a physical side, as `property: value`. */
function physicalSides(css: string): string[] {
  const bare = css.replaceAll(/\/\*[\s\S]*?\*\//g, "").replaceAll(/\([^()]*\)/g, "()");
  return [...bare.matchAll(/(?<=[{;]\s*)([a-z-]+)\s*:\s*([^;{}]+)(?=[;}])/g)].flatMap(([, property, value]) =>
    PHYSICAL.some((one) => one.test(property!)) || (SIDED.test(property!) && /\b(left|right)\b/.test(value!))
      ? [`${property}: ${value!.trim()}`]
      : [],
  );
}

/** Attributes with text that users read or hear. */
const SPOKEN = new Set(["title", "alt", "placeholder", "aria-label", "aria-description", "aria-valuetext", "label"]);
const hasText = (text: string): boolean => /\p{L}{2}/u.test(text);

/**
 * Returns texts that are written in the markup instead of in clients/web/messages/: text between tags, string literals
 * in braces, and attributes with text.
 */
function textInMarkup(text: string): string[] {
  const source = ts.createSourceFile("part.tsx", text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TSX);
  const found: string[] = [];
  const texts = (node: TypeScript.Expression | undefined): void => {
    if (!node) return;
    if (ts.isStringLiteralLike(node)) found.push(node.text);
    else if (ts.isTemplateExpression(node))
      found.push(node.head.text, ...node.templateSpans.map(({ literal }) => literal.text));
    else if (ts.isConditionalExpression(node)) [node.whenTrue, node.whenFalse].forEach(texts);
    else if (ts.isParenthesizedExpression(node)) texts(node.expression);
    else if (ts.isBinaryExpression(node)) {
      texts(node.right);
      if (node.operatorToken.kind !== ts.SyntaxKind.AmpersandAmpersandToken) texts(node.left);
    }
  };
  const walk = (node: TypeScript.Node): void => {
    if (ts.isJsxText(node)) found.push(node.text.trim());
    else if (ts.isJsxExpression(node) && !ts.isJsxAttribute(node.parent)) texts(node.expression);
    else if (ts.isJsxAttribute(node) && SPOKEN.has(node.name.getText()) && node.initializer) {
      if (ts.isStringLiteral(node.initializer)) found.push(node.initializer.text);
      else if (ts.isJsxExpression(node.initializer)) texts(node.initializer.expression);
    }
    ts.forEachChild(node, walk);
  };
  walk(source);
  return found.filter(hasText);
}

/**
 * Browser APIs that a build target in clients/web/vite.config.mjs lacks, or that need HTTPS. The type checker cannot refuse them,
 * because its types of the DOM have no versions.
 */
const TOO_NEW = new Set([
  ...["any", "canParse", "checkVisibility", "randomUUID", "requestIdleCallback", "Segmenter", "subtle"],
  ...["showPopover", "hidePopover", "togglePopover", "startViewTransition", "requestClose", "bytes"],
]);
function unsupportedMethods(text: string): string[] {
  if (!text.match(/\w+/g)?.some((word) => TOO_NEW.has(word))) return []; // much faster than parsing
  const source = ts.createSourceFile("part.tsx", text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TSX);
  const found: string[] = [];
  const walk = (node: TypeScript.Node): void => {
    if (ts.isIdentifier(node) && TOO_NEW.has(node.text) && !isOwnName(node)) found.push(node.text);
    ts.forEachChild(node, walk);
  };
  walk(source);
  return found;
}

/** Only `requestIdleCallback` is used without an object. */
const isOwnName = (name: TypeScript.Identifier): boolean =>
  name.text !== "requestIdleCallback" && !(ts.isPropertyAccessExpression(name.parent) && name.parent.name === name);

describe("the stylesheets of the web app", () => {
  const sheets = filesOf(".css");

  it("is found", () => expect(sheets.map(({ file }) => file)).toContain("style/base.css"));

  itForAll(
    "use logical properties only, because the layout is mirrored in Arabic",
    sheets,
    ({ file }) => file,
    ({ text }) => {
      expect(physicalSides(text)).toEqual([]);
    },
  );

  it("are checked correctly", () => {
    const css = "a { margin-left: 1px; color: red; padding-inline: 2px; text-align: right; inset-inline-end: 0 }";
    expect(physicalSides(css)).toEqual(["margin-left: 1px", "text-align: right"]);
    expect(physicalSides("a{left:0}@media (max-width: 640px) { b { width: 1px; text-align: end } }")).toEqual([
      "left: 0",
      "width: 1px",
    ]);
  });
});

describe("the components of the web app", () => {
  const parts = filesOf(".tsx");

  it("is found", () => expect(parts.length).toBeGreaterThan(10));

  it("have no field that cuts what is pasted", () => {
    expect(parts.filter(({ text }) => text.includes("maxLength=")).map(({ file }) => file)).toEqual([]);
  });

  it("have their texts in clients/web/messages/", () => {
    expect(parts.flatMap(({ file, text }) => textInMarkup(text).map((found) => `${file}: ${found}`))).toEqual([]);
  });

  it("are checked correctly", () => {
    const markup = `const a = (b) => <p title="Say it" className="quiet one">{b ? "Yes" : t("key")} · {" / "}{b && \`Votes \${b}\`} Hello</p>;`;
    expect(textInMarkup(markup).map((text) => text.trim())).toEqual(["Say it", "Yes", "Votes", "Hello"]);
  });
});

describe("the code of the web app", () => {
  const modules = [...filesOf(".ts"), ...filesOf(".tsx")];

  it("runs in the oldest supported browser", () => {
    expect(modules.flatMap(({ file, text }) => unsupportedMethods(text).map((found) => `${file}: ${found}`))).toEqual(
      [],
    );
  });

  it("is checked correctly", () => {
    const code = "const bytes = AbortSignal.any([]); requestIdleCallback(() => crypto.randomUUID(bytes));";
    expect(unsupportedMethods(code)).toEqual(["any", "requestIdleCallback", "randomUUID"]);
  });

  it.each([
    ["writes to a storage", /\.setItem\(/, "api/try-to-store.ts"],
    ["uses the clipboard", /navigator\.clipboard/, "parts/forms/copy-button.tsx"],
  ])("%s only where a refusal of the browser is handled", (_, use, allowed) => {
    expect(modules.filter(({ text }) => use.test(text)).map(({ file }) => file)).toEqual([allowed]);
  });

  // Anything else would show the time of the device instead of the time of the conference.
  it("formats times only in messages/formats.ts", () => {
    const formatsTimes =
      /DateTimeFormat|toLocale(Date|Time)?String|\.get(UTC)?(Hours|Minutes|Date|Day|Month|FullYear)\(/;
    const files = modules.filter(({ text }) => formatsTimes.test(text)).map(({ file }) => file);
    expect(files).toEqual(["messages/formats.ts"]);
  });
});

/** Returns the query options that have `changedBy` but not `spread`. */
function queriesWithoutSpread(text: string): string[] {
  const source = ts.createSourceFile("part.tsx", text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TSX);
  const found: string[] = [];
  const walk = (node: TypeScript.Node): void => {
    if (ts.isObjectLiteralExpression(node)) {
      const names = node.properties.map((one) => one.name?.getText(source));
      if (names.includes("changedBy") && !names.includes("spread")) found.push(node.getText(source));
    }
    ts.forEachChild(node, walk);
  };
  walk(source);
  return found;
}

describe("the delegate page, open on 200 phones", () => {
  const delegates = [...filesOf(".ts"), ...filesOf(".tsx")].filter(({ file }) =>
    /^(pages.delegate|features.(delegation|amendments|writing.text-form)|parts.text)/.test(file),
  );

  it("repeats queries after events", () => {
    expect(delegates.filter(({ text }) => text.includes("changedBy")).length).toBeGreaterThan(1);
  });

  itForAll(
    "spreads its queries after an event",
    delegates,
    ({ file }) => file,
    ({ text }) => {
      expect(queriesWithoutSpread(text)).toEqual([]);
    },
  );
});
