type Groups<Connection> = Map<string, Set<Connection>>;

/**
 * All open connections of one kind: those of people who are signed in by account, the others by client address. When
 * there are too many, it decides which one gives way, so that nobody can keep others out. A whole conference can share
 * one address, so the address does not matter once a person is signed in.
 */
export class ConnectionTable<Connection> {
  private readonly anonymous: Groups<Connection> = new Map();
  private readonly accounts: Groups<Connection> = new Map();
  private readonly places = new Map<Connection, { readonly groups: Groups<Connection>; readonly key: string }>();

  constructor(
    private readonly maximum: number,
    private readonly limitPerAccount: number,
    /** Ends the connection at once, whether or not the client reacts. */
    private readonly drop: (connection: Connection) => void,
  ) {}

  get size(): number {
    return this.places.size;
  }

  [Symbol.iterator](): IterableIterator<Connection> {
    return this.places.keys();
  }

  /**
   * Makes room for one more connection, if there is none. The oldest connection gives way of the account with the most,
   * if these are more than its limit. Otherwise it is the oldest of the address with the most connections that are not
   * signed in. Returns false if nothing gives way.
   */
  makeRoom(): boolean {
    if (this.size < this.maximum) return true;
    const account = largest(this.accounts);
    const group = account && account.size > this.limitPerAccount ? account : largest(this.anonymous);
    if (!group) return false;
    const [oldest] = group as Set<Connection>;
    this.remove(oldest!);
    this.drop(oldest!);
    return true;
  }

  /** Adds a connection that is not signed in, or no longer. */
  addAnonymous(connection: Connection, clientAddress: string): void {
    this.put(connection, this.anonymous, clientAddress);
  }

  /**
   * Assigns a connection to the account of its token before the session is checked, so that it no longer gives way like
   * an anonymous one. It does not count for the account yet: somebody with the token of an ended session must not close
   * the connections of its owner.
   */
  claim(connection: Connection, accountId: string): void {
    if (this.places.has(connection)) this.put(connection, this.accounts, `unchecked ${accountId}`);
  }

  /**
   * Assigns a connection to an account, unless it has ended. Returns the oldest ones of this account that are above its
   * limit.
   */
  assign(connection: Connection, accountId: string, limit = this.limitPerAccount): Connection[] {
    if (!this.places.has(connection)) return [];
    const group = this.put(connection, this.accounts, accountId);
    return group.size > limit ? [...group].slice(0, -limit) : [];
  }

  /** Whether the connection belongs to an account that keeps to its limit. */
  protected isWithinLimit(connection: Connection): boolean {
    const place = this.places.get(connection);
    return place?.groups === this.accounts && this.accounts.get(place.key)!.size <= this.limitPerAccount;
  }

  remove(connection: Connection): void {
    const place = this.places.get(connection);
    if (!place) return;
    this.places.delete(connection);
    const group = place.groups.get(place.key)!;
    group.delete(connection);
    if (group.size === 0) place.groups.delete(place.key);
  }

  private put(connection: Connection, groups: Groups<Connection>, key: string): Set<Connection> {
    this.remove(connection);
    let group = groups.get(key);
    if (!group) groups.set(key, (group = new Set()));
    group.add(connection);
    this.places.set(connection, { groups, key });
    return group;
  }
}

function largest<Connection>(groups: Groups<Connection>): Set<Connection> | undefined {
  let found: Set<Connection> | undefined;
  for (const group of groups.values()) if (!found || group.size > found.size) found = group;
  return found;
}
