/** A pseudorandom number generator: the same seed gives the same numbers. */
export class SeededRandom {
  constructor(private state: number) {}

  /** Returns a number from 0 to 1, without 1 (mulberry32). */
  next(): number {
    this.state = (this.state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.state ^ (this.state >>> 15), 1 | this.state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
  }

  /** Returns an integer from `least` to `most`, both included. */
  int(least: number, most: number): number {
    return least + Math.floor(this.next() * (most - least + 1));
  }

  maybe(probability = 0.5): boolean {
    return this.next() < probability;
  }

  pick<T>(of: readonly T[]): T {
    return of[Math.floor(this.next() * of.length)]!;
  }

  /** Returns about half of the entries, but at least `least`. */
  sample<T>(of: readonly T[], least = 1): T[] {
    const chosen = of.filter(() => this.maybe());
    return chosen.length >= least ? chosen : [...of].slice(0, least);
  }
}
