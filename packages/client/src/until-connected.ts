import { ErrorCode } from '@vivarium/jute';
import type { ClientState } from './client-state.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

const LONGEST_TIMER_MS = 0x7fff_ffff;

interface StateSource {
  readonly state: ClientState;
  subscribe(listener: (state: ClientState) => void): () => void;
}

/**
 * Resolves once a session is established; rejects at the deadline, when the signal aborts, and when the client ends.
 */
export function untilConnected(
  client: StateSource,
  signal: AbortSignal | undefined,
  deadlineMs: number,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const end = (settle: () => void) => {
      unsubscribe();
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      settle();
    };
    const onState = (state: ClientState) => {
      if (state.name === 'connected' || state.name === 'read-only') end(resolve);
      else if (isFinal(state)) end(() => reject(finalError(state)));
    };
    const onAbort = () => end(() => reject(signal?.reason));
    const unsubscribe = client.subscribe(onState);
    const late = () => end(() => reject(noConnection(client.state)));
    const timer = setTimeout(late, Math.min(deadlineMs, LONGEST_TIMER_MS));
    signal?.addEventListener('abort', onAbort);
    if (signal?.aborted === true) onAbort();
    else onState(client.state);
  });
}

type FinalState = ClientState & { name: 'expired' | 'auth-failed' | 'closed' };

function isFinal(state: ClientState): state is FinalState {
  return state.name === 'expired' || state.name === 'auth-failed' || state.name === 'closed';
}

function finalError(state: FinalState): ZooKeeperError {
  if (state.name === 'closed') {
    const words = 'This client was closed. Open a new one.';
    return new ZooKeeperError(ErrorCode.sessionExpired, null, false, words);
  }
  if (state.name === 'expired') return new ZooKeeperError(ErrorCode.sessionExpired);
  return new ZooKeeperError(ErrorCode.authFailed, null, false, `${state.cause}.`);
}

function noConnection(state: ClientState): ZooKeeperError {
  const cause = 'cause' in state && state.cause !== null ? state.cause : 'no server has responded';
  const words = `No session could be opened in time: ${cause}.`;
  return new ZooKeeperError(ErrorCode.connectionLoss, null, false, words);
}
