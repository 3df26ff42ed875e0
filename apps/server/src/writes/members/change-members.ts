import type { ZooKeeper } from '@vivarium/client';
import type { MembersBody, MembersView } from '@vivarium/contract';
import type { PolledMember } from '@vivarium/observe';
import type { Author } from '../../base/author.ts';
import type { ServerIds } from '../../source/ensemble/members/server-ids.ts';
import { sha256 } from '../../storage/audit/audit-log.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';

export const CONFIG_PATH = '/zookeeper/config';

interface Options {
  readonly client: () => ZooKeeper;
  readonly serverIds: ServerIds;
  readonly writes: GuardedWrites;
  /** The members that the dashboard polls. The array may be modified in place later. */
  readonly observed: readonly PolledMember[];
}

/** Reads and changes the members that an ensemble is configured with. */
export class MemberChanges {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async view(): Promise<MembersView> {
    const { data } = await this.#options.client().getConfig();
    return this.#viewOf(data);
  }

  /** Maps the dashboard's number for a polled member to its ZooKeeper server id. Returns null if the id is unknown. */
  async serverOf(member: number): Promise<number | null> {
    const { observed } = await this.view();
    return observed.find((each) => each.member === member)?.server ?? null;
  }

  /**
   * Adds, changes and removes members with `reconfig`. Rejects with BADVERSION if the configuration has changed since
   * `version`.
   *
   * @throws the errors of `GuardedWrites`, and those of `reconfig`
   */
  async make({ joining, leaving, version }: MembersBody, author: Author): Promise<MembersView> {
    const { client, writes } = this.#options;
    const change = {
      ...(joining === null ? {} : { joining }),
      ...(leaving === null ? {} : { leaving }),
      fromConfig: Number.parseInt(version, 16),
    };
    const intent = {
      op: 'setData',
      path: CONFIG_PATH,
      expectsVersion: null,
      oldSha256: null,
      newSha256: sha256([joining, leaving].filter((each) => each !== null).join(' ')),
    } as const;
    const write = () => client().reconfigure(change);
    const { value } = await writes.run({ intent, right: 'operate', write }, author);
    return this.#viewOf(value.data);
  }

  async #viewOf(data: Uint8Array | null): Promise<MembersView> {
    const { observed, serverIds } = this.#options;
    const config = Buffer.from(data ?? []).toString('utf8');
    const { sids } = await serverIds.of(observed, config);
    const pairs = observed.flatMap(({ id }, index) => {
      const server = sids[index] ?? null;
      return server === null ? [] : [{ server, member: id }];
    });
    return { config, observed: pairs };
  }
}
