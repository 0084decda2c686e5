import { lazy } from "react";

/** For code that every phone loads. The header of `MissingPage` brings the secretariat's navigation with it. */
export const LazyMissingPage = lazy(async () => ({ default: (await import("./missing-page.js")).MissingPage }));
