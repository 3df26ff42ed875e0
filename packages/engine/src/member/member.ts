import type { MemberConfig } from '../ports/config.ts';
import type { MemberInput } from '../ports/input.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { RecoveredState } from '../ports/recovered-state.ts';
import type { MemberView } from '../ports/view.ts';
import { ServedMember } from './served-member.ts';
import { Service } from './service.ts';

/**
 * A standalone server as a state machine that turns inputs into I/O commands in an `Outbox`. `step` runs to completion
 * and throws only when an assertion fails; do not use the member after it has thrown.
 */
export class Member extends ServedMember {
  protected readonly service: Service;

  /** `seed` and the configuration determine after how many transactions a snapshot is taken. */
  constructor(config: MemberConfig, recovered: RecoveredState, seed: number) {
    super();
    this.service = new Service(config, recovered, seed);
  }

  step(input: MemberInput, outbox: Outbox): void {
    // A standalone server needs no quorum, so a transaction is committed as soon as it is on disk.
    if (input.type === 'flushed') this.service.commit(input.zxid, input.at, outbox);
    else this.service.step(input, outbox);
  }

  view(): MemberView {
    return this.service.views.view(this.service.shownMode, this.service.isServing);
  }
}
