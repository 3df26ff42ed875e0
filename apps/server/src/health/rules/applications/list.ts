import { growingQueue } from './growing-queue.ts';
import { heldLock } from './held-lock.ts';
import { replicationQueue } from './replication-queue.ts';
import { SHARED_RULES } from './shared-rules.ts';
import { shrunkIsr } from './shrunk-isr.ts';

/** Most urgent first. */
export const APPLICATION_RULES = [
  ...SHARED_RULES,
  replicationQueue,
  shrunkIsr,
  heldLock,
  growingQueue,
] as const;
