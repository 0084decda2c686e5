const SLICE_MS = 2;

/** Resumes waiting work in order, for a short time in each turn of the event loop, so that other requests can pass. */
export class TimeSlices {
  private readonly waiting: (() => void)[] = [];
  private isRunning = false;

  get hasWaiting(): boolean {
    return this.waiting.length > 0;
  }

  waitForTurn(): Promise<void> {
    if (!this.isRunning) void this.run();
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    do {
      await new Promise((resolve) => setImmediate(resolve));
      const endsAt = performance.now() + SLICE_MS;
      do {
        this.waiting.shift()!();
        await new Promise((resolve) => process.nextTick(resolve)); // after all promises that the work has settled
      } while (this.waiting.length > 0 && performance.now() < endsAt);
    } while (this.waiting.length > 0);
    this.isRunning = false;
  }
}
