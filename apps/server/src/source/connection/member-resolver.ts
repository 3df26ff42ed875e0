import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import type { Endpoint, ResolveHost } from '@vivarium/client';
import type { Where } from '@vivarium/observe';
import { isWithinNetworks, KnownAddresses } from '@vivarium/platform';
import { isDiallable, isOwnAddress } from '../../base/address-policy.ts';

/** Resolves the hosts of one ensemble, keeps their last good addresses, and limits the hosts that its servers name. */
export class MemberResolver {
  readonly #given: ReadonlySet<string>;
  readonly #ownPorts: readonly number[];
  readonly #resolve: ResolveHost;
  readonly #networks: readonly string[];
  /** Names whose latest addresses may not be used. */
  readonly #forbidden = new Set<string>();
  readonly #addresses = new KnownAddresses(async (host) => [...(await this.current(host))]);
  /** DNS's answers for the names that no longer exist. */
  readonly #withdrawn = new Map<string, unknown>();

  /**
   * @param resolve rejects for a host, name or IP address, that the connection may not use
   * @param networks if there are any, the hosts that were not given must lie in them
   */
  constructor(
    given: readonly Endpoint[],
    ownPorts: readonly number[] = [],
    resolve: ResolveHost = (host) => lookup(host, { all: true }),
    networks: readonly string[] = [],
  ) {
    this.#given = new Set(given.map(({ host }) => host));
    this.#ownPorts = ownPorts;
    this.#resolve = resolve;
    this.#networks = networks;
  }

  /** Returns the addresses that DNS has at this moment. */
  readonly current: ResolveHost = async (host) => {
    try {
      const addresses = await this.#resolve(host);
      if (!this.#given.has(host) && !(await this.#areUsable(addresses.map(({ address }) => address)))) {
        this.#forbidden.add(host);
        throw Object.assign(new Error(`${host} does not resolve to an allowed address`), {
          code: 'ENOTFOUND',
        });
      }
      this.#forbidden.delete(host);
      this.#withdrawn.delete(host);
      return addresses;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOTFOUND') this.#withdrawn.set(host, error);
      throw error;
    }
  };

  /** Falls back to the last good addresses. Kubernetes withdraws the name of a pod that runs but is not ready. */
  readonly forStatus: ResolveHost = (host) => this.#addresses.of(host);

  /** Falls back only while DNS fails. The address of a withdrawn name may be a stranger's, who must get no login. */
  readonly forSessions: ResolveHost = async (host) => {
    const addresses = await this.#addresses.of(host);
    if (this.#withdrawn.has(host)) throw this.#withdrawn.get(host);
    return addresses;
  };

  /** Whether an address that the ensemble names may be contacted. A name is checked again for each connection. */
  async allows({ host, port }: Endpoint): Promise<boolean> {
    const isOwnPort = this.#ownPorts.includes(port);
    // A forbidden name gets no connection, so nothing else would notice its new addresses.
    if (isIP(host) === 0 && (isOwnPort || !this.#forbidden.has(host))) return !isOwnPort;
    if (isOwnPort && isOwnAddress(host)) return false;
    return this.current(host).then(
      () => true,
      () => false,
    );
  }

  /** The addresses of a given host may lie outside the networks. */
  async #areUsable(addresses: readonly string[]): Promise<boolean> {
    if (!addresses.every(isDiallable)) return false;
    const outside = addresses.filter((address) => !isWithinNetworks(this.#networks, address));
    if (this.#networks.length === 0 || outside.length === 0) return true;
    const given = await Promise.all([...this.#given].map((host) => this.forStatus(host).catch(() => [])));
    return outside.every((address) => given.flat().some((each) => each.address === address));
  }
}

/** Returns a server at one of its IP addresses. Its certificate is still checked against its name. */
export function atAddress({ host, port, tls }: Where, address: string): Where {
  if (tls === undefined) return { host: address, port };
  const name = isIP(host) === 0 ? { servername: host } : {};
  return { host: address, port, tls: () => ({ ...name, ...(typeof tls === 'function' ? tls() : tls) }) };
}
