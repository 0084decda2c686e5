import { createContext, type ReactNode, use, useEffect, useMemo, useSyncExternalStore } from "react";
import type { Locale } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { sharedStore } from "../../parts/use-store.js";
import type { Translation } from "./reading.js";
import { createTranslationStore, type Parent, type TranslationStore } from "./translation-store.js";

/** Returns the store that all components share. It loads nothing until one of them listens. */
export function useTranslationStore(parent: Parent | null, into: Locale | null): TranslationStore | null {
  const { api } = useApp();
  const { roundTableId } = useFeed();
  const key = `translations ${Object.values(parent ?? {}).join()} ${into}`;
  return parent && sharedStore(api, key, () => createTranslationStore(api, roundTableId, parent, into));
}

interface Scope {
  readonly store: TranslationStore;
  /** Keeps the store running until the scope ends, also while rows come and go. */
  readonly hold: () => void;
  readonly release: () => void;
}

const ScopeContext = createContext<Scope | null>(null);

/** Offers the translations under an agenda item or a text to the rows inside. */
export function TranslationScope({ of, children }: { readonly of: Parent; readonly children: ReactNode }) {
  const store = useTranslationStore(of, locale())!;
  const scope = useMemo((): Scope => {
    let stop: (() => void) | undefined;
    return { store, hold: () => void (stop ??= store.watch()), release: () => void (stop = void stop?.()) };
  }, [store]);
  useEffect(() => scope.release, [scope]);
  return <ScopeContext value={scope}>{children}</ScopeContext>;
}

const NONE: readonly Translation[] = [];
const NO_STORE = { subscribe: () => () => undefined, getState: () => undefined };

export interface Found {
  readonly translations: readonly Translation[];
  /** Undefined until the translations have loaded. */
  readonly workingLanguages: readonly Locale[] | undefined;
  readonly isLoading: boolean;
}

/** Returns the translations of one object, and draws the component again only when these change. `parent` replaces a scope. */
export function useTranslationsOf(id: string, isNeeded: boolean, parent: Parent | null): Found {
  const scope = use(ScopeContext);
  const own = useTranslationStore(parent, locale());
  const store = isNeeded ? (own ?? scope?.store) : undefined;
  const { subscribe, getState } = store ?? NO_STORE;
  useEffect(() => (store && store === scope?.store ? scope.hold() : store?.watch()), [store, scope]);
  const translations = useSyncExternalStore(subscribe, () => getState()?.data?.bySubject.get(id) ?? NONE);
  const workingLanguages = useSyncExternalStore(subscribe, () => getState()?.data?.workingLanguages);
  return { translations, workingLanguages, isLoading: store !== undefined && !workingLanguages };
}
