import type { FastifyRequest } from 'fastify';
import type { EventLogger } from '../../base/log-event.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { CallerDeps } from './caller.ts';

/** The services that open, end and record sessions. */
export interface SignInDeps extends CallerDeps {
  readonly audit: AuditLog;
  readonly log: (text: string) => void;
  readonly logEvent: EventLogger;
}

export interface SignInEvent {
  readonly op: 'sign-in' | 'sign-out' | 'set-password';
  /** The user's id, in the form that access rules use. For a refused sign-in, the id that the user claimed to have. */
  readonly who: string;
  /** Sign-in method, such as `password` or `oidc`. For a failed OpenID sign-in it also includes the reason. */
  readonly about: string;
  /** `ok`, or the reason of a refusal. */
  readonly outcome: string;
}

/**
 * Records a sign-in or sign-out in the operator's log and in the audit log. If the audit log is not writable, users can
 * still sign in and read, but their writes are refused.
 */
export async function recordSignIn(
  { audit, log, logEvent }: SignInDeps,
  { ip }: FastifyRequest,
  { outcome, ...entry }: SignInEvent,
): Promise<void> {
  const { op, who, about } = entry;
  logEvent(op, { who, about, outcome, ip });
  try {
    const seq = await audit.beginGuard({ ...entry, from: ip, connection: '' });
    await audit.end([[seq, outcome]]);
  } catch (error) {
    log(`${entry.op} by ${entry.who} could not be written to the audit log: ${(error as Error).message}`);
  }
}
