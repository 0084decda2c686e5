import { execute } from "graphql";
import type { Context } from "../../platform/graphql/context.js";
import type { Json } from "../../platform/kernel/json.js";
import type { Outlet } from "./outlet.js";
import { causeOf, type Frame, type LiveQuery, type SharedResult, wholeMessage } from "./shared-result.js";

/**
 * What one person's subscription to one object sends: the shared result, inside the person's own fields. These are no part of
 * the cohort's key, because each change of them would then execute everything.
 */
export class PersonalResult {
  /** Null until `setOwn` has returned. */
  private frame: Frame | null = null;
  private frameKey = "";
  private ownJson = "";

  constructor(
    private readonly query: LiveQuery,
    private readonly context: Context,
    /** Identifies the last message. It outlasts a move, which sends nothing if the selected fields are equal. */
    private readonly lastSent: { key: string },
  ) {}

  get lacksOwn(): boolean {
    return this.frame === null;
  }

  /** Executes the document without its live object. The resolver of the subscription gets `{ own }` as its root. */
  async setOwn(own: Json): Promise<void> {
    const ownJson = JSON.stringify(own);
    if (ownJson === this.ownJson) return;
    const { schema, variableValues, selection } = this.query;
    const { data, errors } = await execute({
      schema,
      document: selection.wholeDocument,
      variableValues,
      rootValue: { own },
      contextValue: this.context.forCohort({}, new Map()),
    });
    if (errors) throw causeOf(errors);
    this.frame = Object.entries(data![selection.rootKey]!).map(([key, value]) => [key, JSON.stringify(value)]);
    this.frameKey = JSON.stringify(this.frame);
    this.ownJson = ownJson;
  }

  /** Returns whether the client is up to date. `result` is null for a person who is nowhere. */
  send(result: SharedResult | null, outlet: Outlet, retry: () => void): boolean {
    const { query, frame, frameKey, lastSent } = this;
    const key = result?.digest ? `${result.digest} ${frameKey}` : frameKey;
    if (key === lastSent.key) return true;
    const message = (): readonly Buffer[] =>
      result ? result.within(frame!, frameKey) : wholeMessage(query.selection.rootKey, frame!, 1);
    if (!outlet.write(message, result?.bytes ?? 0, retry)) return false;
    lastSent.key = key;
    return true;
  }
}
