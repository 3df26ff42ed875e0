import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AlertView, EndedSession, NoticeFacts } from '@vivarium/contract';
import { makeFolder } from '../../storage/files/make-folder.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';

/** Format version of the file's lines. Lines with a later version stay in the file but are ignored. */
const VERSION = 1;
const AGE_MAX_MS = 30 * 86_400_000;
const BYTES_MAX = 8 * 1024 * 1024;
/** Time for which new lines are buffered before they are written to the file, ms. */
const WRITE_MS = 500;

export type LoggedFacts =
  /** An event about an ensemble member. `failover` is the id of the related election record. */
  | { readonly kind: 'notice'; readonly facts: NoticeFacts; readonly failover?: number }
  /** The first leader seen in an epoch. Logged even if the election itself was not observed. */
  | { readonly kind: 'leader'; readonly name: string; readonly epoch: number }
  | { readonly kind: 'alert'; readonly alert: AlertView }
  /**
   * A fact about a session: its client's address, its client's role (such as "broker 3" in Kafka), or that the session
   * belongs to the dashboard itself (`own`).
   */
  | {
      readonly kind: 'client';
      readonly session: string;
      readonly address?: string;
      readonly role?: NonNullable<EndedSession['client']>;
      readonly own?: true;
    }
  /** The end of a session. Recorded only while the transaction feed (observer tap) is off. */
  | { readonly kind: 'sessionEnded'; readonly session: string; readonly how: 'expired' | 'closed' }
  /** A periodic sample of the newest zxid. Recorded only while the transaction feed (observer tap) is off. */
  | { readonly kind: 'zxid'; readonly zxid: number };

export type LoggedEvent = LoggedFacts & { readonly v: number; readonly atMs: number };

/** Stores the events of one ensemble as JSON lines. When the file reaches its size limit, old lines are dropped. */
export class EventLog {
  readonly #file: string;
  readonly #wallMs: () => number;
  readonly #onFault: (cause: string) => void;
  #events: LoggedEvent[];
  #bytes: number;
  #waiting = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #writing: Promise<void> = Promise.resolve();
  #hasFailed = false;

  private constructor(file: string, text: string, wallMs: () => number, onFault: (cause: string) => void) {
    this.#file = file;
    this.#wallMs = wallMs;
    this.#onFault = onFault;
    this.#events = eventsIn(text, wallMs() - AGE_MAX_MS);
    this.#bytes = Buffer.byteLength(text);
  }

  static async open(
    directory: string,
    wallMs: () => number,
    onFault: (cause: string) => void,
  ): Promise<EventLog> {
    await makeFolder(directory);
    const file = join(directory, 'events.jsonl');
    const text = await readFile(file, 'utf8').catch(() => '');
    const log = new EventLog(file, text, wallMs, onFault);
    // A crash can leave the last line incomplete, so start the next event on a new line.
    if (text !== '' && !text.endsWith('\n')) log.#waiting = '\n';
    return log;
  }

  /** All events that are kept, oldest first. */
  get events(): readonly LoggedEvent[] {
    return this.#events;
  }

  add(facts: LoggedFacts, atMs = this.#wallMs()): void {
    const event = { v: VERSION, atMs, ...facts };
    this.#events.push(event);
    this.#waiting += `${JSON.stringify(event)}\n`;
    this.#timer ??= setTimeout(() => this.#write(), WRITE_MS);
  }

  async close(): Promise<void> {
    this.#write();
    await this.#writing;
  }

  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const text = this.#waiting;
    this.#waiting = '';
    if (text === '') return;
    this.#writing = this.#writing.then(async () => {
      try {
        await appendFile(this.#file, text, { mode: 0o600 });
        this.#bytes += Buffer.byteLength(text);
        if (this.#bytes > BYTES_MAX) await this.#shorten();
        this.#hasFailed = false;
      } catch (error) {
        // If the folder is not writable, the events are only kept in memory until this process exits.
        if (!this.#hasFailed) this.#onFault(error instanceof Error ? error.message : String(error));
        this.#hasFailed = true;
      }
    });
  }

  /**
   * Drops the oldest lines of the file. Three kinds of events have separate size limits: client addresses, client roles
   * (such as "broker 3") and all others. This keeps the many address events from pushing out the role events.
   */
  async #shorten(): Promise<void> {
    const lines = (await readFile(this.#file, 'utf8')).split('\n');
    const left = { addresses: BYTES_MAX / 4, roles: BYTES_MAX / 8, others: BYTES_MAX / 4 };
    const kept = lines.toReversed().filter((line) => {
      const isClient = line.includes('"kind":"client"');
      const share = !isClient ? 'others' : line.includes('"role":{') ? 'roles' : 'addresses';
      left[share] -= Buffer.byteLength(line) + 1;
      return left[share] >= 0;
    });
    const text = kept.reverse().join('\n');
    await replaceFile(this.#file, text);
    this.#bytes = Buffer.byteLength(text);
    this.#events = eventsIn(text, this.#wallMs() - AGE_MAX_MS);
  }
}

function eventsIn(text: string, fromMs: number): LoggedEvent[] {
  return text.split('\n').flatMap((line) => {
    const event = parsed(line);
    return event !== null && event.v === VERSION && event.atMs >= fromMs ? [event] : [];
  });
}

/** Parses a line of the event log. Returns null if the line is empty or damaged, for example by a crash. */
function parsed(line: string): LoggedEvent | null {
  if (line === '') return null;
  try {
    const event = JSON.parse(line) as LoggedEvent | null;
    return typeof event?.atMs === 'number' && typeof event.kind === 'string' ? event : null;
  } catch {
    return null;
  }
}
