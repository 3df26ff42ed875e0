import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { NetworkHost } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { type Answer, acceptsWrites, type Fault, isSettled, type Term, type Truth } from './truth.ts';

/** An operator's action on a member, or an accident. */
export type Strike = 'stop' | 'kill' | 'freeze' | 'power off' | 'reboot';

export interface WitnessOptions {
  /** Server id of the member that does not vote. */
  readonly observer?: number;
  /** Set if nobody writes. */
  readonly isIdle?: true;
}

type WitnessLine = { readonly atMs: number } & (
  | { readonly wroteIn: number }
  | { readonly sid: number; readonly answer: Answer; readonly epoch?: number }
);

/** Members, the faults done to them, and what `witness.py` sees of them. Emits `change` when the truth does. */
export abstract class Witnessed extends EventEmitter<{ change: [] }> {
  readonly terms: Term[] = [];
  protected readonly answers = new Map<number, Answer>();
  protected readonly faults = new Map<number, Fault>();
  readonly #sids = new Set<number>();
  readonly #witness: ChildProcess;
  readonly #options: WitnessOptions;

  protected constructor(host: NetworkHost, options: WitnessOptions) {
    super();
    const args = [join(import.meta.dirname, 'witness.py'), ...(options.isIdle ? ['idle'] : [])];
    this.#options = options;
    this.#witness = host.spawn('/usr/bin/python3', args, { stdio: ['pipe', 'pipe', 'inherit'] });
    createInterface({ input: this.#witness.stdout! }).on('line', (line) => this.#note(JSON.parse(line)));
  }

  abstract strike(sid: number, how: Strike): Promise<void>;

  /** Undoes all faults. */
  abstract repair(): Promise<void>;

  abstract end(): Promise<void>;

  /** The truth for somebody who can reach every member. */
  get truth(): Truth {
    const members = [...this.#sids].map((sid) => ({
      sid,
      isVoter: sid !== this.#options.observer,
      answer: this.answers.get(sid) ?? 'none',
      fault: this.faults.get(sid) ?? null,
      isInSight: true,
    }));
    return { atMs: Date.now(), members, isBalanced: false };
  }

  async untilSettled(): Promise<void> {
    const sinceMs = Date.now();
    const hasWritten = (): boolean => this.#options.isIdle ?? (this.terms.at(-1)?.lastWriteMs ?? 0) > sinceMs;
    await until(
      'the members settle',
      () => isSettled(this.truth) && (!acceptsWrites(this.truth) || hasWritten()),
    );
  }

  protected setFault(sid: number, fault: Fault): void {
    this.faults.set(sid, fault);
    this.emit('change');
  }

  /** Tells the witness where a member is. */
  protected locate(sid: number, host: string, port: number): void {
    this.#sids.add(sid);
    this.#witness.stdin!.write(`${sid} ${host} ${port}\n`);
  }

  #note(line: WitnessLine): void {
    if ('wroteIn' in line) {
      const term = this.#termOf(line.wroteIn, line.atMs);
      term.firstWriteMs ??= line.atMs;
      term.lastWriteMs = line.atMs;
      return;
    }
    const { sid, answer, epoch, atMs } = line;
    if (answer === 'leader' && epoch !== undefined) this.#termOf(epoch, atMs).leader ??= sid;
    if (answer === (this.answers.get(sid) ?? 'none')) return;
    // A member does not serve just before it takes a role, even if that fits between two polls.
    for (const each of epoch === undefined ? [answer] : (['not serving', answer] as const)) {
      this.answers.set(sid, each);
      this.emit('change');
    }
  }

  #termOf(epoch: number, sinceMs: number): Term {
    const known = this.terms.find((term) => term.epoch === epoch);
    if (known !== undefined) return known;
    const term = { epoch, sinceMs, leader: null, firstWriteMs: null, lastWriteMs: null };
    this.terms.push(term);
    this.terms.sort((a, b) => a.epoch - b.epoch);
    return term;
  }
}
