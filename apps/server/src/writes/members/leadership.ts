import { type HandOverReport, handOver, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { ControlBody, ControlResult } from '@vivarium/contract';
import { consequenceOf } from '@vivarium/timeline';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import type { EnsembleViewModel } from '../../source/ensemble/views/view-model.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import { CONFIG_PATH } from './change-members.ts';

/** Error codes from servers that do not support a leader handover, including standalone servers. */
const NOT_ASKABLE = ['BADARGUMENTS', 'RECONFIGDISABLED', 'UNIMPLEMENTED'];

interface Options {
  readonly client: () => ZooKeeper;
  readonly writes: GuardedWrites;
  readonly viewModel: EnsembleViewModel;
  /** Maps the dashboard's id for a member to its ZooKeeper server id; null if the server id is unknown. */
  readonly serverOf: (member: number) => Promise<number | null>;
}

/**
 * Asks the leader of an external ensemble to hand over leadership. The request goes through the client port and needs
 * the same permission as `reconfig`.
 */
export class LeaderTransfer {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** @throws CANNOT_HAND_OVER, NOT_HANDED_OVER, NOAUTH, and the errors of `GuardedWrites` */
  async handOver(
    control: Extract<ControlBody, { action: 'handOver' }>,
    author: Author,
  ): Promise<ControlResult> {
    const { viewModel, serverOf } = this.#options;
    const { members, cuts, verdict } = viewModel.current;
    const leader = verdict.kind === 'led' ? verdict.leader : null;
    if (control.member !== leader) throw apiError('NOT_HANDED_OVER');
    const consequence = consequenceOf({ members, cuts, leader }, control);
    const next = control.to === null ? null : await serverOf(control.to);
    if (control.to !== null && next === null) throw apiError('NO_SUCH_MEMBER');
    const { isDone, gapMs } = await this.#ask(next, author);
    if (!isDone) throw apiError('NOT_HANDED_OVER');
    return { consequence: { ...consequence, cutOff: [...consequence.cutOff] }, gapMs };
  }

  async #ask(to: number | null, author: Author): Promise<HandOverReport> {
    const { writes, client } = this.#options;
    const intent = {
      op: 'setData',
      path: CONFIG_PATH,
      expectsVersion: null,
      oldSha256: null,
      newSha256: null,
    } as const;
    // A handover counts as a write to the configuration znode. Mark it as reviewed and confirmed for safe mode: the
    // user has already confirmed the handover on the page, and it does not change the membership.
    const confirm = writes.safeMode.protecting(CONFIG_PATH);
    const guard = { ...author.guard, reviewed: true, ...(confirm === null ? {} : { confirm }) };
    try {
      const write = () => handOver(client(), to);
      return (await writes.run({ intent, right: 'operate', write }, { ...author, guard })).value;
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      if (NOT_ASKABLE.includes(error.codeName)) throw apiError('CANNOT_HAND_OVER');
      throw error.codeName === 'NEWCONFIGNOQUORUM' ? apiError('NOT_HANDED_OVER') : error;
    }
  }
}
