import { expect } from "@jest/globals";
import type { Locator, Page } from "playwright-core";

/**
 * Waits until a condition is true. Playwright's `waitForFunction` does not work because of the Content-Security-
 * Policy.
 */
export async function eventually(condition: () => Promise<boolean>): Promise<void> {
  for (const end = Date.now() + 30_000; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 40)))
    if (await condition()) return;
  throw new Error(`Timed out. Expected: ${String(condition)}`);
}

const modelOf = (name: string): string => `monaco.editor.getModels().find((m) => m.uri.path.endsWith("${name}"))`;

/**
 * The actions of a user in the playground. Text is read and written through Monaco's models, because its editors
 * render only the visible lines.
 */
export class PlaygroundPage {
  constructor(
    private readonly page: Page,
    private readonly origin: string,
  ) {}

  /** Opens the page for the first time, with empty storage. */
  async visit(fragment = ""): Promise<void> {
    await this.page.goto(`${this.origin}/empty`);
    await this.page.evaluate("localStorage.clear(), sessionStorage.clear()");
    await this.page.goto(`${this.origin}/graphql${fragment}`);
    await this.page.locator(".graphiql-query-editor .view-line").first().waitFor();
  }

  /** Continues with the page of the previous test. Loading the 5 MB editor takes seconds on a busy machine. */
  async stay(token?: string): Promise<void> {
    if (!this.page.url().startsWith(`${this.origin}/graphql`)) await this.visit();
    await this.page.getByRole("button", { name: "Sign out" }).click(); // also stops the subscriptions
    if (token) await this.token().fill(token);
  }

  token(): Locator {
    return this.page.getByLabel("Token", { exact: true });
  }

  /** Opens a new tab for the operation. */
  async write(query: string, variables = ""): Promise<void> {
    await this.page.getByRole("button", { name: "New tab" }).click();
    await this.setText("operation.graphql", query);
    await this.setText("variables.json", variables);
    // GraphiQL reads the operations of a tab a moment after typing
    await this.page.waitForTimeout(400);
  }

  async setText(model: string, text: string): Promise<void> {
    await this.page.evaluate(`${modelOf(model)}.setValue(${JSON.stringify(text)})`);
  }

  textOf(model: string): Promise<string> {
    return this.page.evaluate(`${modelOf(model)}.getValue()`);
  }

  answer(): Promise<string> {
    return this.textOf("response.json");
  }

  answered(part: string): Promise<void> {
    return eventually(async () => (await this.answer()).includes(part));
  }

  run(): Promise<void> {
    return this.page.getByRole("button", { name: /^Execute query/ }).click();
  }

  /** Shows a tab. */
  async show(tab: string): Promise<void> {
    const name = new RegExp(`^${tab}\\b`);
    await this.page.getByRole("tab", { name }).click();
    await this.page.getByRole("tab", { name, selected: true }).waitFor();
    // GraphiQL reads the operation of a tab a moment after it is shown
    await this.page.waitForTimeout(400);
  }

  /** Runs a tab as it is, and returns its first result. Fails for an error or a refusal. */
  async succeed(tab: string): Promise<string> {
    await this.show(tab);
    await this.run();
    await eventually(async () => /"(data|errors|ended)"/.test(await this.answer()));
    const answer = await this.answer();
    expect([tab, answer]).toEqual([tab, expect.not.stringMatching(/"(errors|message|ended)"/)]);
    return answer;
  }

  stop(subscription: string): Promise<void> {
    return this.page.getByRole("button", { name: `Stop ${subscription}`, exact: true }).click();
  }

  /** Returns the names of the running subscriptions. */
  running(): Promise<string[]> {
    return this.page.locator("#running b").allInnerTexts();
  }

  /** Returns the lines of the panel "Live" with this text, newest first. */
  change(text: string | RegExp): Locator {
    return this.page.getByRole("log").getByText(text);
  }

  /** Returns the first completions at the end of the operation, in the order in which the editor lists them. */
  async completions(beginning: string): Promise<string[]> {
    await this.setText("operation.graphql", beginning);
    await this.page.locator(".graphiql-query-editor .view-lines").first().click();
    await this.page.keyboard.press("ControlOrMeta+End");
    await this.page.keyboard.press("Control+Space");
    const rows = this.page.locator(".suggest-widget.visible .monaco-list-row .label-name");
    await rows.first().waitFor();
    const names = await rows.allInnerTexts();
    await this.page.keyboard.press("Escape");
    return names;
  }

  tabs(): Promise<string[]> {
    return this.page.getByRole("tab").allInnerTexts();
  }

  /** Returns the messages of everything that the editors underline. */
  underlined(): Promise<string[]> {
    return this.page.evaluate("monaco.editor.getModelMarkers({}).map(({ message }) => message)");
  }

  clipboard(): Promise<string> {
    return this.page.evaluate("navigator.clipboard.readText()");
  }
}
