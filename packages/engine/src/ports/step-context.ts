import type { Instant } from './input.ts';
import type { Outbox } from './outbox.ts';

/** Context of one state machine step: the current time, and the outbox that collects I/O commands. */
export interface StepContext {
  readonly at: Instant;
  readonly outbox: Outbox;
}
