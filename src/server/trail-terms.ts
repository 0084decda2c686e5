import { HeadSigner } from "../audit-trail/head-signer.js";
import type { TrailTerms } from "../audit-trail/terms.js";
import { existingRows } from "../domain/audit-trail/existing-rows.js";
import { EVENTS } from "./modules.js";
import type { Keys } from "../platform/auth/keys.js";

/** Returns the settings of the audit trail. `software`: the running version of Rotunda. */
export function trailTerms(keys: Keys, software: string): TrailTerms {
  return { events: EVENTS, existingRows, software, signer: new HeadSigner(keys) };
}
