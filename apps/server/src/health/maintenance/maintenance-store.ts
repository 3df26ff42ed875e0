import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type {
  EndMaintenanceBody,
  MaintenanceList,
  MaintenanceWindow,
  StartMaintenanceBody,
} from '@vivarium/contract';
import Type from 'typebox';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import { SerialQueue } from '../../base/serial-queue.ts';
import type { ControlEntry } from '../../storage/audit/audit-log.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import type { MutesDeps } from '../engine/mutes.ts';
import { type NamedMember, resolveMember } from './resolve-member.ts';

/** Ended windows are kept, because they mark past outages as planned. */
const ENDED_MAX = 500;

const schema = Type.Object({
  /** Newest first. */
  windows: Type.Array(
    Type.Object({
      id: Type.String(),
      member: Type.Union([Type.String(), Type.Null()]),
      reason: Type.String(),
      who: Type.String(),
      atMs: Type.Number(),
      untilMs: Type.Number(),
      endedBy: Type.Optional(Type.String()),
    }),
  ),
});

export interface MaintenanceDeps extends MutesDeps {
  /** The ensemble's name, for the audit log. */
  readonly name: string;
  readonly members: () => readonly NamedMember[];
}

/** The maintenance windows of an ensemble. Each member, and the ensemble itself, has at most one that is active. */
export class MaintenanceStore {
  readonly #deps: MaintenanceDeps;
  readonly #file: JsonFile<typeof schema>;
  readonly #queue = new SerialQueue();
  #windows: readonly MaintenanceWindow[];

  private constructor(deps: MaintenanceDeps, file: JsonFile<typeof schema>, windows: MaintenanceWindow[]) {
    this.#deps = deps;
    this.#file = file;
    this.#windows = windows;
  }

  static async open(deps: MaintenanceDeps): Promise<MaintenanceStore> {
    const file = new JsonFile(join(deps.dir, 'maintenance.json'), { version: 1, schema });
    return new MaintenanceStore(deps, file, (await file.read())?.windows ?? []);
  }

  /** Active and ended windows, newest first. It is the same array until a user starts or ends one. */
  get windows(): readonly MaintenanceWindow[] {
    return this.#windows;
  }

  get active(): MaintenanceWindow[] {
    const nowMs = this.#deps.wallMs();
    return this.#windows.filter((each) => isActive(each, nowMs));
  }

  list(): MaintenanceList {
    const { active } = this;
    return { active, ended: this.#windows.filter((each) => !active.includes(each)) };
  }

  /**
   * Starts a window, which replaces an active one of the same member. Resolves when it is on disk.
   * @throws BAD_REQUEST for an unknown member, and the errors of the audit log and of the file system
   */
  start(body: StartMaintenanceBody, author: Author): Promise<MaintenanceWindow> {
    return this.#queue.run(async () => {
      const { members, wallMs } = this.#deps;
      const member = body.member === undefined ? null : resolveMember(body.member, members()).name;
      const atMs = wallMs();
      const reason = body.reason.trim();
      const id = randomBytes(4).toString('hex');
      const window = { id, member, reason, who: author.who, atMs, untilMs: atMs + body.forMs };
      const earlier = this.#windows.map((each) =>
        each.member === member && isActive(each, atMs) ? endedEarly(each, author, atMs) : each,
      );
      const kept = earlier.filter((each, index) => index < ENDED_MAX || isActive(each, atMs));
      const entry = { op: 'maintenance start', forMs: body.forMs, reason } as const;
      await this.#write([window, ...kept], window, entry, author);
      return window;
    });
  }

  /** @throws NOT_FOUND unless the window is active, and the errors of `start` */
  end(body: EndMaintenanceBody, author: Author): Promise<MaintenanceWindow> {
    return this.#queue.run(async () => {
      const window = this.#findActive(body);
      if (window === undefined) throw apiError('NOT_FOUND');
      const ended = endedEarly(window, author, this.#deps.wallMs());
      const windows = this.#windows.map((each) => (each === window ? ended : each));
      await this.#write(windows, ended, { op: 'maintenance end', forMs: null }, author);
      return ended;
    });
  }

  async close(): Promise<void> {
    await this.#queue.settled();
  }

  #findActive({ id, member }: EndMaintenanceBody): MaintenanceWindow | undefined {
    const windowOf = (name: string | null) => this.active.find((each) => each.member === name);
    if (id !== undefined && member !== undefined)
      throw apiError('BAD_REQUEST', { about: 'specify either id or member' });
    if (id !== undefined) return this.active.find((each) => each.id === id);
    if (member === undefined) return windowOf(null);
    // The member may have left the ensemble.
    return windowOf(member) ?? windowOf(resolveMember(member, this.#deps.members()).name);
  }

  async #write(
    windows: MaintenanceWindow[],
    { member }: MaintenanceWindow,
    entry: Pick<ControlEntry, 'op' | 'forMs' | 'reason'>,
    { who, from }: Author,
  ): Promise<void> {
    const { audit, connection, name } = this.#deps;
    const about = member ?? name;
    const record = await audit.beginControl({
      who,
      from,
      connection: connection(),
      about,
      members: [],
      ...entry,
    });
    let outcome = 'failed';
    try {
      await this.#file.write({ windows });
      this.#windows = windows;
      outcome = 'ok';
    } finally {
      await audit.end([[record, outcome]]);
    }
  }
}

/** A window that was ended stays so if the clock is set back. */
function isActive({ untilMs, endedBy }: MaintenanceWindow, nowMs: number): boolean {
  return endedBy === undefined && nowMs < untilMs;
}

function endedEarly(window: MaintenanceWindow, { who }: Author, nowMs: number): MaintenanceWindow {
  return { ...window, untilMs: nowMs, endedBy: who };
}
