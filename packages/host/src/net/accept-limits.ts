/** Limits the number of connections in total and per address. 0 means no limit. */
export class AcceptLimits {
  private readonly maxPerAddress: number;
  private readonly maxInAll: number;
  private readonly byAddress = new Map<string, number>();
  private inAll = 0;

  constructor(maxPerAddress: number, maxInAll: number) {
    this.maxPerAddress = maxPerAddress;
    this.maxInAll = maxInAll;
  }

  /**
   * Checks the limits for a new connection. If it is allowed, counts it and returns null; otherwise returns the reason
   * for rejecting it.
   */
  admit(address: string): string | null {
    const count = this.byAddress.get(address) ?? 0;
    if (this.maxPerAddress > 0 && count >= this.maxPerAddress)
      return `Too many connections from ${address}: maxClientCnxns is ${this.maxPerAddress}`;
    if (this.maxInAll > 0 && this.inAll >= this.maxInAll)
      return `Too many connections: maxCnxns is ${this.maxInAll}`;
    this.byAddress.set(address, count + 1);
    this.inAll += 1;
    return null;
  }

  /** Removes an accepted connection from the counts. */
  release(address: string): void {
    const count = this.byAddress.get(address) ?? 0;
    if (count > 1) this.byAddress.set(address, count - 1);
    else this.byAddress.delete(address);
    this.inAll -= 1;
  }
}
