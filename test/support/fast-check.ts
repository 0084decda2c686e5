/** fast-check with the seed of the tests. Without one, it would try other values in each run. */
import * as fc from "fast-check";
import { readSeed } from "./seed.js";

fc.configureGlobal({ seed: readSeed() });

export default fc;
export type { GeneratorValue } from "fast-check";
