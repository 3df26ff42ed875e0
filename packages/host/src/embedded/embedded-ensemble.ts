import type { LearnerTraffic, Outbox, WatchView } from '@vivarium/engine';
import type { MemberEvent } from '../server/event-feed.ts';
import type { Logger } from '../server/logger.ts';
import { reasonOfError } from '../server/reasoned-error.ts';
import type { MemberThread } from '../thread/member-thread.ts';
import { startMemberThread } from '../thread/start-member-thread.ts';
import { maxBufferBytesOf } from './chosen-settings.ts';
import { EventMerge } from './event-merge.ts';
import { type EnsembleSize, type LaidOutMember, layOut } from './layout.ts';
import { memberConfig } from './member-config.ts';
import { PortBlocks } from './port-blocks.ts';

type EventBody = Outbox['events'][number];
type ThreadChanged = Extract<EventBody, { type: 'threadChanged' }>;
type LinksChanged = Extract<EventBody, { type: 'linksChanged' }>;
type ThreadState = ThreadChanged['state'];
type CutLink = LinksChanged['cuts'][number];

export interface EmbeddedEnsembleOptions {
  readonly dataDir: string;
  /**
   * Number of voters and observers. If null, the size stored in `dataDir` applies. If no size is stored, the default is
   * 3 voters and 1 observer.
   */
  readonly size: EnsembleSize | null;
  /** Use any free client ports instead of those from 2181 on. */
  readonly anyPorts: boolean;
  /** Client port of the first member; the others use the next ones. */
  readonly clientPort?: number;
  /** First of the consecutive quorum and election ports, two per member. Default: any free ports. */
  readonly quorumPort?: number;
  /** Called for each client port that is skipped because another program uses it. */
  readonly portTaken?: (port: number) => void;
  readonly logger: Logger;
  /** zoo.cfg settings that override the defaults of embedded members. */
  readonly settings?: Readonly<Record<string, string>>;
}

/** Receives the message counts between a leader and its learners. */
export type EnsembleTrafficListener = (leader: number, learners: readonly LearnerTraffic[]) => void;

/** Thrown when a command targets a member that does not exist, is not running, or cannot start. */
export class ControlError extends Error {
  override readonly name = 'ControlError';
  readonly code: 'NO_SUCH_MEMBER' | 'MEMBER_NOT_RUNNING' | 'MEMBER_CANNOT_START';

  constructor(code: ControlError['code'], message: string) {
    super(message);
    this.code = code;
  }
}

interface MemberSlot {
  readonly member: LaidOutMember;
  state: ThreadState;
  thread: MemberThread | null;
  /** Promise of the last queued command. The next command to this member waits for it. */
  turn: Promise<unknown>;
}

/**
 * Runs an ensemble in this process: each member in its own thread, with its own data directory and loopback ports.
 * Members behave as if they were separate processes. Offers controls such as kill and pause, and one feed of all
 * members' events, with their times converted to this thread's clock.
 */
export class EmbeddedEnsemble {
  private readonly options: EmbeddedEnsembleOptions;
  private readonly places: readonly MemberSlot[];
  private readonly blocks: PortBlocks;
  private readonly listeners = new Set<(event: MemberEvent) => void>();
  private readonly trafficListeners = new Set<EnsembleTrafficListener>();
  private readonly merge = new EventMerge((event) => {
    for (const listener of this.listeners) listener(event);
  });
  private cutLinks: readonly CutLink[] = [];
  private seq = 0;
  private isStopping = false;

  private constructor(
    options: EmbeddedEnsembleOptions,
    members: readonly LaidOutMember[],
    blocks: PortBlocks,
  ) {
    this.options = options;
    this.blocks = blocks;
    this.places = members.map((member) => ({
      member,
      state: 'killed',
      thread: null,
      turn: Promise.resolve(),
    }));
  }

  /** Assigns ports and directories without starting anything. @throws StartError */
  static async prepare(options: EmbeddedEnsembleOptions): Promise<EmbeddedEnsemble> {
    const { dataDir, size, anyPorts } = options;
    const blocks = new PortBlocks();
    try {
      const members = await layOut(dataDir, size, anyPorts, options, await blocks.reserveAny());
      // Ports stored by an earlier run may lie outside the range that was just reserved, so reserve their ranges too.
      for (const { quorumPort } of members) await blocks.reserve(quorumPort);
      return new EmbeddedEnsemble(options, members, blocks);
    } catch (error) {
      blocks.release();
      throw error;
    }
  }

  get members(): readonly LaidOutMember[] {
    return this.places.map(({ member }) => member);
  }

  /** The members' `jute.maxbuffer`. */
  get maxBufferBytes(): number {
    return maxBufferBytesOf(this.options.settings ?? {});
  }

  get cuts(): readonly CutLink[] {
    return this.cutLinks;
  }

  stateOf(sid: number): ThreadState {
    return this.placeOf(sid).state;
  }

  /**
   * True if this is the client port of a member whose thread is running. Once the thread has ended, another program may
   * be listening on that port.
   */
  holds(port: number): boolean {
    return this.places.some(({ member, thread }) => thread !== null && member.clientPort === port);
  }

  /** Returns all watches of the sessions at a member. @throws ControlError if it does not run */
  async watchesAt(sid: number): Promise<readonly WatchView[]> {
    const { thread, state } = this.placeOf(sid);
    if (thread === null || state !== 'running') throw notRunning(sid);
    return thread.watches();
  }

  /** Subscribes to the events of all members, in order. @returns a function that ends the subscription */
  subscribe(listener: (event: MemberEvent) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Adds an event from the calling thread to the members' event feed. The feed is sorted by time. */
  publish(event: MemberEvent): void {
    this.merge.add([event]);
  }

  /** @returns a function that ends the subscription */
  subscribeTraffic(listener: EnsembleTrafficListener): () => void {
    this.trafficListeners.add(listener);
    return () => this.trafficListeners.delete(listener);
  }

  /**
   * Starts all members. Resolves when their ports are open; the election follows and is reported by events.
   *
   * @throws StartError of the first member that cannot start, after stopping the others
   */
  async start(): Promise<void> {
    const started = await Promise.allSettled(this.places.map((place) => this.startPlace(place)));
    const failed = started.find((each) => each.status === 'rejected');
    if (failed === undefined) return;
    await this.stop();
    throw failed.reason;
  }

  /** Terminates a member's thread abruptly. The data directory is left as it would be after a process crash. */
  kill(sid: number): Promise<void> {
    return this.inTurn(sid, async (place) => {
      if (place.thread === null) throw notRunning(sid);
      await this.end(place, 'asked');
    });
  }

  /** Restarts a member from its data directory; a running member is killed first. Resolves when its ports are open. */
  restart(sid: number): Promise<void> {
    return this.inTurn(sid, async (place) => {
      if (place.thread !== null) await this.end(place, 'restart');
      try {
        await this.startPlace(place);
      } catch (error) {
        throw new ControlError('MEMBER_CANNOT_START', (error as Error).message);
      }
    });
  }

  /** Suspends a member for a time or until `resume`. Its sockets stay open. Resolves when it is suspended. */
  pause(sid: number, forMs: number | null): Promise<void> {
    return this.inTurn(sid, async (place) => {
      const { thread } = place;
      if (thread === null || place.state !== 'running') throw notRunning(sid);
      const { over } = await thread.pause(forMs);
      const untilMs = forMs === null ? null : Date.now() + forMs;
      this.changeState(place, 'paused', { untilMs, cause: 'asked', reason: { code: 'paused' } });
      void over.then(() => {
        if (place.thread !== thread || place.state !== 'paused') return;
        this.changeState(place, 'running', { untilMs: null, cause: 'asked', reason: { code: 'resumed' } });
      });
    });
  }

  /**
   * Asks the leader `sid` to hand over leadership to the voter `to`. If `to` is null, the leader picks a voter that is
   * in sync.
   */
  handOver(sid: number, to: number | null): Promise<void> {
    return this.inTurn(sid, async ({ thread, state }) => {
      if (thread === null || state !== 'running') throw notRunning(sid);
      await thread.handOver(to);
    });
  }

  resume(sid: number): void {
    const { thread, state } = this.placeOf(sid);
    if (thread === null || state !== 'paused') throw notRunning(sid);
    thread.resume();
  }

  /**
   * Replaces the set of cut (partitioned) links between members. On a cut link, existing connections are reset and new
   * connections are refused, in both directions. A paused or stopped member applies the cuts when it runs again.
   *
   * @param about server id of the member that is isolated or rejoins; 0 if the change concerns a single link
   */
  setCuts(cuts: readonly CutLink[], cause: LinksChanged['cause'], about: number): void {
    this.cutLinks = cuts;
    this.emit(about, { type: 'linksChanged', cuts, cause });
    for (const { member, thread } of this.places) {
      // Ignore the error if the thread has just ended. The partition is applied again when the member restarts.
      void thread?.cutFrom(this.cutsOf(member.sid)).catch(() => {});
    }
  }

  /** Shuts down all members cleanly. */
  async stop(): Promise<void> {
    this.isStopping = true;
    await Promise.all(
      this.places.map(async (place) => {
        await place.turn.catch(() => {});
        await place.thread?.stop();
        place.thread = null;
      }),
    );
    this.merge.stop();
    this.blocks.release();
  }

  private cutsOf(sid: number): number[] {
    return this.cutLinks.filter(({ a, b }) => a === sid || b === sid).map(({ a, b }) => (a === sid ? b : a));
  }

  private placeOf(sid: number): MemberSlot {
    const place = this.places.find(({ member }) => member.sid === sid);
    if (place === undefined) throw new ControlError('NO_SUCH_MEMBER', `there is no member ${sid}`);
    return place;
  }

  private async inTurn(sid: number, act: (place: MemberSlot) => Promise<void>): Promise<void> {
    const place = this.placeOf(sid);
    const mine = place.turn.then(() => {
      if (this.isStopping) throw notRunning(sid);
      return act(place);
    });
    place.turn = mine.catch(() => undefined);
    await mine;
  }

  private async startPlace(place: MemberSlot): Promise<void> {
    const { dataDir, settings = {}, logger } = this.options;
    const { sid } = place.member;
    this.changeState(place, 'starting', {
      untilMs: null,
      cause: 'asked',
      reason: { code: 'recovering' },
    });
    const named = (message: string): string => `member ${sid}: ${message}`;
    try {
      const config = memberConfig(dataDir, sid, this.members, settings);
      const thread = await startMemberThread(config, {
        events: (events) => this.merge.add(events),
        logger: {
          info: (message) => logger.info(named(message)),
          warn: (message) => logger.warn(named(message)),
          error: (message) => logger.error(named(message)),
        },
      });
      place.thread = thread;
      thread.subscribeTraffic((learners) => {
        for (const listener of this.trafficListeners) listener(sid, learners);
      });
      void thread.failed.then((cause) => this.fell(place, thread, cause));
      await thread.cutFrom(this.cutsOf(sid));
    } catch (error) {
      const reason = reasonOfError(error, 'startFailed');
      this.changeState(place, 'killed', { untilMs: null, cause: 'failed', reason });
      throw error;
    }
    this.changeState(place, 'running', { untilMs: null, cause: 'asked', reason: { code: 'started' } });
  }

  private async end(place: MemberSlot, cause: 'asked' | 'restart'): Promise<void> {
    const { thread } = place;
    place.thread = null;
    const code = cause === 'asked' ? 'threadEnded' : 'restarted';
    this.changeState(place, 'killed', { untilMs: null, cause, reason: { code } });
    await thread?.kill();
  }

  private fell(place: MemberSlot, thread: MemberThread, cause: Error): void {
    if (place.thread !== thread) return;
    place.thread = null;
    const reason = reasonOfError(cause, 'memberFailed');
    const text = reason.code === 'memberFailed' ? reason.error : cause.message;
    this.options.logger.error(`member ${place.member.sid} has stopped: ${text}`);
    this.changeState(place, 'killed', { untilMs: null, cause: 'failed', reason });
    void thread.kill();
  }

  private changeState(
    place: MemberSlot,
    state: ThreadState,
    facts: Pick<ThreadChanged, 'untilMs' | 'cause' | 'reason'>,
  ): void {
    place.state = state;
    this.emit(place.member.sid, {
      type: 'threadChanged',
      state,
      ...facts,
    });
  }

  private emit(member: number, body: EventBody): void {
    this.seq += 1;
    this.merge.add([{ seq: this.seq, atMs: performance.now(), wallMs: Date.now(), member, ...body }]);
  }
}

function notRunning(sid: number): ControlError {
  return new ControlError('MEMBER_NOT_RUNNING', `member ${sid} is not running`);
}
