import type { Reason } from '@vivarium/timeline';
import type { Instant } from '../ports/input.ts';
import type { Connection } from '../session/connection.ts';
import type { Session } from '../session/session.ts';

/** Callbacks of the pipeline to the member that owns it. */
export interface PipelineOwner {
  close(connection: Connection, reason: Reason): void;
  /** Called when the createSession transaction is committed, so that the handshake can be answered. */
  sessionOpened(connection: Connection, session: Session, at: Instant): void;
  /** Called when a session has ended. `asked` is true if its client sent closeSession and was answered. */
  sessionClosed(session: Session, asked: boolean): void;
}
