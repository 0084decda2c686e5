import type { EntityManager } from "typeorm";
import type { EventDeclaration } from "../event-log/declared-event.js";
import type { Json } from "../platform/kernel/json.js";
import type { HeadSigner } from "./head-signer.js";

/** Settings of the audit trail that depend on the domain. */
export interface TrailTerms {
  /** The kinds of events, by their stored name. */
  readonly events: ReadonlyMap<string, EventDeclaration>;
  /** Returns a summary of the rows that no event recorded. It is part of the first entry. */
  readonly existingRows: (tx: EntityManager, scopeId: string) => Promise<Json>;
  /** The running version of Rotunda. */
  readonly software: string;
  readonly signer: HeadSigner;
}
