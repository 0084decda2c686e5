import { createContext } from "react";

/** Whether the presentation of the item under discussion has an open poll. */
export const OpenPollContext = createContext(false);
