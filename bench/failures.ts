import { logProgress } from "./scenario.js";

/** Collects the errors of single servers, so that the scenario continues with the others. */
export class Failures {
  /** If there are any, the program ends with code 1. */
  readonly errors: string[] = [];

  async run(server: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      const line = `${server}: ${error instanceof Error ? error.message : String(error)}`;
      this.errors.push(line);
      logProgress(line);
    }
  }
}
