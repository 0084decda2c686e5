import { createContext } from "react";

/** Grows with each change of the structure while the secretariat's pages are open. For data that is not in the cache. */
export const StructureVersion = createContext(0);
