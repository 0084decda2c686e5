import "reflect-metadata";
import { answerTask } from "../../../platform/kernel/limited-process.js";
import { compareFile } from "./compare-file.js";
import type { ComparisonTask } from "./comparison.js";

/** The main file of the process that compares one edited file with its text. */
answerTask((task: ComparisonTask) => Promise.resolve(compareFile(task)));
