import { lazy } from "react";

// They bring the editor and the queries of the chair, which most phones never need.
export const ProposerDialog = lazy(() => import("./proposer-dialog.js"));
export const WordingDialog = lazy(() => import("./wording-dialog.js"));
export const EditorialDialog = lazy(() => import("./editorial-dialog.js"));
