import type { Dependencies, ModuleParts } from "../domain/domain-module.js";
import type { ExtensionDependencies, ExtensionResources } from "../extensions/extension-dependencies.js";
import { HOOKS } from "./hooks.js";
import { EVENTS, MODULES } from "./modules.js";
import type { Services } from "../platform/graphql/context.js";

/** The parts of all modules. */
export type ServerServices = Services & Required<Omit<ModuleParts, "services">>;

/** Creates the parts of all modules, without starting anything. `ExtensionDependencies` describes the arguments. */
export function createServices(
  resources: ExtensionResources,
  log: Dependencies["log"],
  rehearsals: ExtensionDependencies["rehearsals"],
  intervals: Dependencies["intervals"] = {},
): ServerServices {
  const dependencies = { ...resources, log, rehearsals, intervals, hooks: HOOKS, events: EVENTS, modules: MODULES };
  const parts = MODULES.map((module) => module.create(dependencies));
  const services = parts.flatMap((part) => part.services ?? []);
  return {
    resolvers: parts.flatMap((part) => part.resolvers),
    routes: (api) => parts.flatMap((part) => part.routes?.(api) ?? []),
    jobs: parts.flatMap((part) => part.jobs ?? []),
    async prepare() {
      for (const part of parts) await part.prepare?.();
    },
    hasPriorityWork: () => parts.some((part) => part.hasPriorityWork?.()),
    get<T>(type: abstract new (...args: never[]) => T): T {
      for (const service of services) if (service instanceof type) return service;
      throw new Error(`${type.name} is not available in the context of operations.`);
    },
  };
}
