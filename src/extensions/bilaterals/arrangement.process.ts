import { setFlagsFromString } from "node:v8";
import { answerTask } from "../../platform/kernel/limited-process.js";
import type { ArrangementProblem } from "./arrangement.rules.js";

export interface SolverTask {
  readonly problem: ArrangementProblem;
  readonly seconds: number;
}

// By default, V8 optimises so much of the solver's code that this occupies a second core for the whole time. With this budget it
// optimises only what runs longest, which saves a quarter of the processor time. It must be set before the solver is loaded.
setFlagsFromString("--wasm-tiering-budget=500000000");
const { solveArrangement } = await import("./solve-arrangement.js");

/** The main file of the process that `solveInProcess` starts. It solves one problem. */
answerTask(async ({ problem, seconds }: SolverTask) => solveArrangement(problem, seconds));
