import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import type { Endpoint, ResolveHost } from '@vivarium/client';
import { KnownAddresses } from '@vivarium/platform';
import { isDiallable, isOwnAddress } from '../../base/address-policy.ts';

/** Resolves the hosts of one ensemble, keeps their last good addresses, and limits the hosts that its servers name. */
export class MemberResolver {
  readonly #given: ReadonlySet<string>;
  readonly #ownPorts: readonly number[];
  readonly #resolve: ResolveHost;
  readonly #known = new KnownAddresses(async (host) => [...(await this.current(host))]);
  /** DNS's answers for the names that no longer exist. */
  readonly #withdrawn = new Map<string, unknown>();

  /** @param resolve rejects for a host, name or IP address, that the connection may not use */
  constructor(
    given: readonly Endpoint[],
    ownPorts: readonly number[] = [],
    resolve: ResolveHost = (host) => lookup(host, { all: true }),
  ) {
    this.#given = new Set(given.map(({ host }) => host));
    this.#ownPorts = ownPorts;
    this.#resolve = resolve;
  }

  /** Returns the addresses that DNS has at this moment. */
  readonly current: ResolveHost = async (host) => {
    try {
      const found = await this.#resolve(host);
      if (!this.#given.has(host) && !found.every(({ address }) => isDiallable(address)))
        throw Object.assign(new Error(`${host} has no address that may be used`), { code: 'ENOTFOUND' });
      this.#withdrawn.delete(host);
      return found;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOTFOUND') this.#withdrawn.set(host, error);
      throw error;
    }
  };

  /** Falls back to the last good addresses. Kubernetes withdraws the name of a pod that runs but is not ready. */
  readonly forStatus: ResolveHost = (host) => this.#known.of(host);

  /** Falls back only while DNS fails. The address of a withdrawn name may be a stranger's, who must get no login. */
  readonly forSessions: ResolveHost = async (host) => {
    const found = await this.#known.of(host);
    if (this.#withdrawn.has(host)) throw this.#withdrawn.get(host);
    return found;
  };

  /** Whether an address that the ensemble names may be contacted. A name is checked again for each connection. */
  async allows({ host, port }: Endpoint): Promise<boolean> {
    const isOwnPort = this.#ownPorts.includes(port);
    if (isIP(host) === 0) return !isOwnPort;
    if (isOwnPort && isOwnAddress(host)) return false;
    return this.current(host).then(
      () => true,
      () => false,
    );
  }
}
