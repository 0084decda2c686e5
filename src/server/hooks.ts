import type { Hooks } from "../domain/domain-module.js";
import { MODULES } from "./modules.js";

/** Each of these runs that hook of all modules, from the last module to the first. */
export const HOOKS: Hooks = {
  onConferenceChange: runAll((hooks) => hooks.onConferenceChange),
  onConferenceClose: runAll((hooks) => hooks.onConferenceClose),
  onSittingEnd: runAll((hooks) => hooks.onSittingEnd),
  onItemEnd: runAll((hooks) => hooks.onItemEnd),
  onItemReopen: runAll((hooks) => hooks.onItemReopen),
  onNewItem: runAll((hooks) => hooks.onNewItem),
  onTextMove: runAll((hooks) => hooks.onTextMove),
  onAppointment: runAll((hooks) => hooks.onAppointment),
  onProgrammeChange: runAll((hooks) => hooks.onProgrammeChange),
  onDelegationsChange: runAll((hooks) => hooks.onDelegationsChange),
  onConferenceImport: runAll((hooks) => hooks.onConferenceImport),
};

function runAll<Args extends unknown[]>(
  select: (hooks: Partial<Hooks>) => ((...args: Args) => Promise<void>) | undefined,
): (...args: Args) => Promise<void> {
  return async (...args) => {
    for (const { hooks = {} } of MODULES.toReversed()) await select(hooks)?.(...args);
  };
}
