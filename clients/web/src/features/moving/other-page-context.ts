import { createContext } from "react";

/** For staff who also have a seat: changes between the chair's page and that of their delegation. Null for all others. */
export const OtherPageContext = createContext<(() => void) | null>(null);
