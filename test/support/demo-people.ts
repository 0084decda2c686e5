import { Client } from "./client.js";
import type { Cluster } from "./cluster.js";
import { random } from "./seed.js";

/** People of the demo conference in a cluster. Each signs in once, and the token is valid at all nodes. */
export class DemoPeople {
  private readonly tokens = new Map<string, Promise<string>>();
  /** Indexes of the running nodes. */
  readonly runningNodes: Set<number>;

  constructor(readonly cluster: Cluster) {
    this.runningNodes = new Set(cluster.nodes.keys());
  }

  anyNode(but = -1): number {
    const others = [...this.runningNodes].filter((node) => node !== but);
    return random.pick(others);
  }

  urlOf(node: number): string {
    return this.cluster.nodes[node]!.url;
  }

  token(code: string): Promise<string> {
    const known = this.tokens.get(code) ?? new Client(this.urlOf(this.anyNode())).accessToken(`demo-${code}`);
    this.tokens.set(code, known);
    return known;
  }

  /** Returns a client of a person at this node, by default at any running node. */
  async client(code: string, node = this.anyNode()): Promise<Client> {
    return new Client(this.urlOf(node), await this.token(code));
  }
}

/**
 * Repeats an action until it succeeds, at most 12 times. For tests in which 10 % of the transactions are rolled back.
 */
export async function retry<T>(action: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await action();
    } catch (error) {
      if (attempt === 12) throw error;
    }
  }
}
