import { randomInt } from "node:crypto";
import loadHighs, { type Model, type ModelData } from "highs";
import {
  type ArrangedMeeting,
  type ArrangementModel,
  type ArrangementProblem,
  assignTables,
  buildModel,
  fillUp,
  type Option,
} from "./arrangement.rules.js";

/**
 * Loading takes some time and memory, so only the process of the solver and tests may import this file. TypeScript expects the function
 * in "default", because the package declares its types as those of a CommonJS module.
 */
const highs = await (loadHighs as unknown as typeof loadHighs.default)();

export interface Arrangement {
  readonly meetings: readonly ArrangedMeeting[];
  /** Whether the solver has proven that no other arrangement has more meetings. */
  readonly isOptimal: boolean;
}

/**
 * What the solver maximises, one after the other. Each goal keeps what the earlier ones have reached: first the meetings that
 * must take place, then all meetings, then those that keep their time.
 */
const GOALS: readonly ((option: Option) => boolean)[] = [({ request }) => request.isMust, () => true, isKept];
/** The number of goals that must be reached for `Arrangement.isOptimal`. */
const PROVEN_GOALS = 2;

/**
 * Arranges the largest possible number of meetings. Blocks the thread for up to `seconds`, so the server runs it in another
 * process (see `solveInProcess`). If this time is not enough, returns the best arrangement found.
 */
export function solveArrangement(problem: ArrangementProblem, seconds: number): Arrangement {
  const deadline = performance.now() + seconds * 1000;
  const model = buildModel(problem);
  const { options } = model;
  if (options.length === 0) return { meetings: [], isOptimal: true };
  const all = [...options.keys()];
  return highs.withModel(toHighsModel(model), (solver) => {
    solver.options.set({ output_flag: false, mip_rel_gap: 0 });
    let chosen: readonly number[] = all.filter((index) => isKept(options[index]!));
    let reached = 0;
    for (const isWanted of GOALS) {
      const wanted = all.filter((index) => isWanted(options[index]!));
      const mostPossible = new Set(wanted.map((index) => options[index]!.request)).size;
      const run = maximise(solver, wanted, fillUp(model, chosen, wanted), mostPossible, deadline);
      chosen = run.chosen;
      if (!run.isOptimal) break;
      reached += 1;
    }
    const meetings = assignTables(
      fillUp(model, chosen, all).map((index) => options[index]!),
      randomInt,
    );
    return { meetings, isOptimal: reached >= PROVEN_GOALS };
  });
}

function isKept({ request, slot }: Option): boolean {
  return request.slotId === slot.id;
}

interface Run {
  readonly chosen: readonly number[];
  readonly isOptimal: boolean;
}

/**
 * Chooses as many of the wanted options as possible, starting from another choice. Later runs choose at least as many of them. If
 * the start already has `mostPossible` of them, the solver need not run, which saves most of the time.
 */
function maximise(
  solver: Model,
  wanted: readonly number[],
  start: readonly number[],
  mostPossible: number,
  deadline: number,
): Run {
  if (wanted.length === 0) return { chosen: start, isOptimal: true };
  const isWanted = new Set(wanted);
  const count = (chosen: readonly number[]): number => chosen.filter((index) => isWanted.has(index)).length;
  const run =
    count(start) === mostPossible ? { chosen: start, isOptimal: true } : solve(solver, wanted, start, deadline);
  solver.addRow(count(run.chosen), highs.infinity, { indices: wanted, values: wanted.map(() => 1) });
  return run;
}

/** Runs the solver once, at most until `deadline`, which is a time of `performance.now()`. */
function solve(solver: Model, wanted: readonly number[], start: readonly number[], deadline: number): Run {
  const seconds = (deadline - performance.now()) / 1000;
  if (seconds <= 0) return { chosen: start, isOptimal: false };
  // For integer problems, HiGHS applies its limit to each run. Its other clocks add up all runs unless they are reset.
  solver.zeroAllClocks();
  solver.options.set({ time_limit: seconds });
  const { numCols } = solver.getDimensions();
  const ones = (indices: readonly number[]): Float64Array => {
    const values = new Float64Array(numCols);
    for (const index of indices) values[index] = 1;
    return values;
  };
  solver.changeColsCost({ kind: "range", from: 0, to: numCols - 1 }, ones(wanted));
  solver.setSolution({ colValue: ones(start) });
  const { modelStatus } = solver.run();
  const isFeasible = solver.info.get("primal_solution_status") === highs.constants.solutionStatus.feasible;
  const { colValue } = solver.getSolution();
  const chosen = isFeasible ? [...colValue.keys()].filter((index) => colValue[index]! > 0.5) : start;
  return { chosen, isOptimal: modelStatus === highs.constants.modelStatus.optimal };
}

function toHighsModel({ options, limits }: ArrangementModel): ModelData {
  const { infinity, constants } = highs;
  const starts = [0];
  for (const limit of limits) starts.push(starts.at(-1)! + limit.options.length);
  const indices = limits.flatMap((limit) => limit.options);
  const [numCols, numRows] = [options.length, limits.length];
  return {
    numCols,
    numRows,
    sense: constants.objectiveSense.maximize,
    colCost: options.map(() => 0),
    colLower: options.map(() => 0),
    colUpper: options.map(() => 1),
    integrality: options.map(() => constants.variableType.integer),
    rowLower: limits.map(() => -infinity),
    rowUpper: limits.map(({ maximum }) => maximum),
    matrix: { format: "csr", numCols, numRows, starts, indices, values: indices.map(() => 1) },
  };
}
