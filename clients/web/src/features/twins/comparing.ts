export { Comparison } from "./comparison.js";
export { MergeButton } from "./merge-button.js";
