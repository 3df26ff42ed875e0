import { join } from 'node:path';
import { type Finding, findingLevel, type MuteBody, muteView } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import type { Author } from '../../base/author.ts';
import { refuse } from '../../base/faults.ts';
import { Turns } from '../../base/turns.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import type { MuteOf } from './health-view.ts';
import { isWorse } from './levels.ts';

/** `level` is that of the finding when it was muted. */
const stored = Type.Object({ id: Type.String(), level: findingLevel, mute: muteView });
const schema = Type.Object({ mutes: Type.Array(stored) });
type Stored = Static<typeof stored>;

export interface MutesDeps {
  /** The ensemble's folder. */
  readonly dir: string;
  readonly audit: Pick<AuditLog, 'beginControl' | 'end'>;
  readonly connection: string;
  readonly wallMs: () => number;
}

/** The muted findings of an ensemble. A mute holds for everybody, until its period ends or the level rises. */
export class Mutes {
  readonly #deps: MutesDeps;
  readonly #file: JsonFile<typeof schema>;
  readonly #mutes: Map<string, Stored>;
  readonly #turns = new Turns();

  private constructor(deps: MutesDeps, file: JsonFile<typeof schema>, mutes: readonly Stored[]) {
    this.#deps = deps;
    this.#file = file;
    this.#mutes = new Map(mutes.map((each) => [each.id, each]));
  }

  static async open(deps: MutesDeps): Promise<Mutes> {
    const file = new JsonFile(join(deps.dir, 'mutes.json'), { version: 1, schema });
    return new Mutes(deps, file, (await file.read())?.mutes ?? []);
  }

  /** Returns the mute of a finding. If its level has risen, ends the mute for good. */
  readonly of: MuteOf = (id, level) => {
    const known = this.#mutes.get(id);
    if (known === undefined || known.mute.untilMs <= this.#deps.wallMs()) return null;
    if (!isWorse(level, known.level)) return known.mute;
    this.#mutes.delete(id);
    void this.#turns.run(() => this.#file.save({ mutes: this.#others(id) }));
    return null;
  };

  /** Resolves when the mute is on disk. @throws the errors of the audit log and of the file system */
  mute(
    { id, level }: Pick<Finding, 'id' | 'level'>,
    { reason, forMs }: MuteBody,
    author: Author,
  ): Promise<void> {
    const atMs = this.#deps.wallMs();
    const mute = { reason: reason.trim(), who: author.who, atMs, untilMs: atMs + forMs };
    return this.#change(id, { id, level, mute }, author);
  }

  /** @throws NOT_FOUND, and the errors of `mute` */
  async unmute(id: string, author: Author): Promise<void> {
    if (!this.#mutes.has(id)) throw refuse('NOT_FOUND');
    await this.#change(id, null, author);
  }

  async close(): Promise<void> {
    await this.#turns.settled();
  }

  #others(id: string): Stored[] {
    const nowMs = this.#deps.wallMs();
    return [...this.#mutes.values()].filter((each) => each.id !== id && each.mute.untilMs > nowMs);
  }

  #change(id: string, next: Stored | null, { who, from }: Author): Promise<void> {
    const { audit, connection } = this.#deps;
    const what =
      next === null
        ? ({ op: 'unmute', forMs: null } as const)
        : ({ op: 'mute', forMs: next.mute.untilMs - next.mute.atMs, reason: next.mute.reason } as const);
    return this.#turns.run(async () => {
      const record = await audit.beginControl({ who, from, connection, about: id, members: [], ...what });
      let outcome = 'failed';
      try {
        await this.#file.write({ mutes: [...this.#others(id), ...(next === null ? [] : [next])] });
        outcome = 'ok';
      } finally {
        await audit.end([[record, outcome]]);
      }
      if (next === null) this.#mutes.delete(id);
      else this.#mutes.set(id, next);
    });
  }
}
