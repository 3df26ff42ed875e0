import { type LookupAddress, type LookupOptions, lookup as resolveName } from 'node:dns';
import { isIPv6, type LookupFunction } from 'node:net';

type Resolve = (
  name: string,
  options: LookupOptions & { readonly all: true },
  callback: (error: NodeJS.ErrnoException | null, addresses: LookupAddress[]) => void,
) => void;

/** Returns the addresses of a host name, or rejects. */
export type ResolveHost = (name: string) => Promise<readonly LookupAddress[]>;

/** Returns a lookup function that gives this address for every name. */
export function fixedLookup(address: string): LookupFunction {
  const family = isIPv6(address) ? 6 : 4;
  return (_name, { all }, callback) =>
    all === true ? callback(null, [{ address, family }]) : callback(null, address, family);
}

/** Returns a lookup function with its own `AddressRotation`. By default, it uses the system's resolver. */
export function rotatingLookup(
  resolveHost?: ResolveHost,
  random: () => number = Math.random,
): LookupFunction {
  if (resolveHost === undefined) return new AddressRotation(random).lookup;
  return new AddressRotation(random, (name, _options, callback) => {
    resolveHost(name).then(
      (addresses) => callback(null, [...addresses]),
      (error: Error) => callback(error, []),
    );
  }).lookup;
}

/**
 * Resolves host names for every connection attempt and rotates the addresses. The first attempt starts with a random
 * address, so that clients that use the same host name spread over its servers. Each later attempt starts with the next
 * address, so that a server that refuses a client is not tried forever.
 */
export class AddressRotation {
  private readonly resolve: Resolve;
  private readonly random: () => number;
  private readonly turns = new Map<string, number>();

  /** `random` returns numbers in [0, 1). */
  constructor(random: () => number, resolve: Resolve = resolveName) {
    this.random = random;
    this.resolve = resolve;
  }

  /** Lookup function for `net.connect`, which tries the returned addresses one after the other. */
  readonly lookup: LookupFunction = (name, options, callback) => {
    this.resolve(name, { ...options, all: true }, (error, addresses) => {
      if (error !== null || addresses.length === 0) {
        callback(error ?? new Error(`${name} has no address`), '');
        return;
      }
      const turn = this.turns.get(name) ?? Math.floor(this.random() * addresses.length);
      this.turns.set(name, turn + 1);
      const first = turn % addresses.length;
      const rotated = [...addresses.slice(first), ...addresses.slice(0, first)];
      if (options.all === true) callback(null, rotated);
      else callback(null, (rotated[0] as LookupAddress).address, (rotated[0] as LookupAddress).family);
    });
  };
}
