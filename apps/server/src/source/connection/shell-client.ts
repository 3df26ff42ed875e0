import { type Transaction, ZooKeeper, type ZooKeeperOptions } from '@vivarium/client';
import { digestIdOf } from '@vivarium/jute';
import { refuse } from '../../base/faults.ts';

/**
 * ZooKeeper client of the web shell. Its write methods fail with NO_RIGHT unless `GuardedWrites` has allowed the
 * running command, so that a command wrongly declared as read-only cannot do harm.
 */
export class ShellClient extends ZooKeeper {
  readonly #mayWrite: () => boolean;
  readonly #beforeLogin: (client: ZooKeeper) => Promise<void>;
  readonly #digestIds: string[] = [];

  /** @param beforeLogin throws if the client's server must get no login */
  constructor(
    connectString: string,
    options: ZooKeeperOptions,
    mayWrite: () => boolean,
    beforeLogin: (client: ZooKeeper) => Promise<void> = async () => {},
  ) {
    super(connectString, { ...options, dropWatchesWhenBehind: true });
    this.#digestIds.push(...digestIdsIn(options));
    this.#mayWrite = mayWrite;
    this.#beforeLogin = beforeLogin;
  }

  /** Ids of this client's digest credentials, as they appear in ACLs. */
  get digestIds(): readonly string[] {
    return this.#digestIds;
  }

  override async addAuth(...call: Parameters<ZooKeeper['addAuth']>) {
    const [scheme, auth] = call;
    await this.#beforeLogin(this);
    await super.addAuth(...call);
    if (scheme === 'digest') this.#digestIds.push(digestIdOf(Buffer.from(auth).toString()));
  }

  override async create(...call: Parameters<ZooKeeper['create']>) {
    this.#check();
    return super.create(...call);
  }

  override async delete(...call: Parameters<ZooKeeper['delete']>) {
    this.#check();
    return super.delete(...call);
  }

  override async setData(...call: Parameters<ZooKeeper['setData']>) {
    this.#check();
    return super.setData(...call);
  }

  override async setACL(...call: Parameters<ZooKeeper['setACL']>) {
    this.#check();
    return super.setACL(...call);
  }

  override async reconfigure(...call: Parameters<ZooKeeper['reconfigure']>) {
    this.#check();
    return super.reconfigure(...call);
  }

  override multi(): Transaction {
    this.#check();
    return super.multi();
  }

  #check(): void {
    if (!this.#mayWrite()) throw refuse('NO_RIGHT', { about: 'edit' });
  }
}

/** Returns the ids of the digest logins in these options as they appear in ACLs. */
export function digestIdsIn({ auth = [] }: ZooKeeperOptions): string[] {
  return auth
    .filter(({ scheme }) => scheme === 'digest')
    .map(({ auth: secret }) => {
      const text = typeof secret === 'function' ? secret() : secret;
      return digestIdOf(Buffer.from(text).toString());
    });
}
