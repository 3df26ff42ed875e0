import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import type { LookupFunction } from 'node:net';

/** How long a name with known addresses waits for DNS, whose queries can vanish for many seconds. */
const DNS_WAIT_MS = 500;

type Resolve = (host: string) => Promise<LookupAddress[]>;

/** Resolves the names of an ensemble's members, and falls back to their last addresses while DNS fails or is silent. */
export class KnownAddresses {
  readonly #resolve: Resolve;
  readonly #last = new Map<string, LookupAddress[]>();
  /** One query for each name at a time, because each blocks a thread of Node's pool. */
  readonly #queries = new Map<string, Promise<LookupAddress[]>>();

  constructor(resolve: Resolve = (host) => lookup(host, { all: true })) {
    this.#resolve = resolve;
  }

  /** @throws the resolver's error if the name has never resolved */
  of(host: string): Promise<LookupAddress[]> {
    const query = this.#queries.get(host) ?? this.#query(host);
    const last = this.#last.get(host);
    if (last === undefined) return query;
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, DNS_WAIT_MS, last);
      void query.then(resolve, () => resolve(last)).then(() => clearTimeout(timer));
    });
  }

  /** The `lookup` option of a socket. */
  readonly lookup: LookupFunction = (host, { all }, done) => {
    this.of(host).then(
      (found) => (all === true ? done(null, found) : done(null, found[0]?.address ?? '', found[0]?.family)),
      (error: Error) => done(error, ''),
    );
  };

  #query(host: string): Promise<LookupAddress[]> {
    const query = this.#resolve(host)
      .then((found) => {
        this.#last.set(host, found);
        return found;
      })
      .finally(() => this.#queries.delete(host));
    this.#queries.set(host, query);
    return query;
  }
}
