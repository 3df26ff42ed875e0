import type { Rule } from '../../engine/rule.ts';
import { hostConnections } from './host-connections.ts';
import { silentSession } from './silent-session.ts';

/** Most urgent first. */
export const CLIENT_RULES: readonly Rule[] = [silentSession, hostConnections];
