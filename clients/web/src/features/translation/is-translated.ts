import { createContext, use } from "react";

/** `RoundTable.isTranslated` of the page. A page that does not provide it promises no translation. */
export const IsTranslatedContext = createContext(false);

export const useIsTranslated = (): boolean => use(IsTranslatedContext);
