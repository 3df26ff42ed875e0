import { type ChildProcess, spawn } from 'node:child_process';
import { type Dialled, socketOf } from '@vivarium/client';
import { isLinux, nullIfSystemError } from '@vivarium/platform';

/** This process gives up the connection after a pause of this length, ms. */
const PAUSE_MAX_MS = 10_000;
/** The watchdog waits longer by this factor, so that the two processes never both read the connection. */
const MARGIN = 1.2;

/** Gets heartbeats on its standard input, and the connection as descriptor 3. */
const PROGRAM = `
  const timer = setTimeout(() => {
    new net.Socket({ fd: 3 }).on('close', () => process.exit()).end().resume();
  }, Number(process.argv[1]));
  process.stdin.on('data', () => timer.refresh()).on('end', () => process.exit());
`;

/**
 * Frees the leader if this process is suspended during a full sync. Apache's `LearnerHandler` writes its snapshot
 * without a timeout, and queues every new transaction meanwhile. So a second process shares the connection. If the
 * heartbeats stop, it ends our side and discards the rest of the snapshot, after which the leader drops its queue.
 */
export class CopyWatchdog {
  private readonly pauseMaxMs: number;
  private readonly child: ChildProcess | null;
  private beatAtMs = performance.now();

  constructor(connection: Dialled, pauseMaxMs = PAUSE_MAX_MS) {
    this.pauseMaxMs = pauseMaxMs;
    // Windows cannot pass a socket in this way, and macOS would make it blocking.
    this.child = isLinux() ? start(connection, MARGIN * pauseMaxMs) : null;
  }

  /** Sends a heartbeat. Returns false if it is too late: bytes may be missing, so none that follow may be used. */
  beat(): boolean {
    if (this.child === null) return true;
    const nowMs = performance.now();
    if (nowMs - this.beatAtMs >= this.pauseMaxMs) return false;
    this.beatAtMs = nowMs;
    this.child.stdin?.write('.');
    return true;
  }

  /** Ends the second process, which keeps the connection open for as long as it runs. */
  stop(): void {
    if (this.child?.pid !== undefined) this.child.kill('SIGKILL');
  }
}

/** If the system allows no further process, the sync goes on without a watchdog. */
function start(connection: Dialled, waitMs: number): ChildProcess | null {
  const socket = socketOf(connection);
  if (socket === null || socket.destroyed) return null;
  try {
    const child = spawn(process.execPath, ['--eval', PROGRAM, String(waitMs)], {
      stdio: ['pipe', 'ignore', 'ignore', socket],
      env: { ...process.env, NODE_OPTIONS: '' },
      // Ctrl Z suspends the whole process group.
      detached: true,
    });
    child.stdin?.on('error', nullIfSystemError);
    return child.on('error', nullIfSystemError);
  } catch (error) {
    return nullIfSystemError(error);
  } finally {
    // Node.js pauses a socket that it passes to a child.
    socket.resume();
  }
}
