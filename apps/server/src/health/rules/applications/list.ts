import type { Rule } from '../../engine/rule.ts';
import { growingQueue } from './growing-queue.ts';
import { heldLock } from './held-lock.ts';
import { replicationQueue } from './replication-queue.ts';
import { shrunkIsr } from './shrunk-isr.ts';

/** Most urgent first. */
export const APPLICATION_RULES: readonly Rule[] = [replicationQueue, shrunkIsr, heldLock, growingQueue];
