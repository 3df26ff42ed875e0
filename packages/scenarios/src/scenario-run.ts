import { SessionLostError } from '@vivarium/client';
import type { Actor } from './actors/actor-context.ts';
import { type Fact, type FactDetails, type FactKind, FactLog } from './fact.ts';
import type { Stage } from './stage/stage.ts';

/** Thrown when something that the scenario expects does not happen. */
export class ScenarioFailure extends Error {
  /** The name under which the package exports this class. */
  override readonly name = 'ScenarioFailure';
}

export interface ScenarioOptions {
  readonly stage: Stage;
  /** Aborting this signal ends the scenario, whose promise then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  /** Called once in the middle of the scenario, at its most critical point. A test may kill a member here. */
  readonly disturb?: () => Promise<void>;
  readonly log?: FactLog;
}

/** A running client of a scenario. */
export interface RunningClient {
  readonly name: string;
  /** Stops the client's work, then closes its session. */
  leave(): Promise<void>;
  /** Crashes the client. Its later reports are ignored. */
  die(): Promise<void>;
}

/**
 * One run of a demo scenario. It starts the clients, logs the events that they report (each is a `Fact`), and waits for
 * expected events.
 */
export class ScenarioRun {
  readonly log: FactLog;
  readonly signal: AbortSignal;
  private readonly stage: Stage;
  private readonly disturbance: () => Promise<void>;
  private readonly clients = new Set<RunningClient>();
  private readonly failing = new AbortController();

  constructor({ stage, signal, disturb, log }: ScenarioOptions) {
    this.stage = stage;
    this.signal = AbortSignal.any([signal, this.failing.signal]);
    this.disturbance = disturb ?? (() => Promise.resolve());
    this.log = log ?? new FactLog(() => stage.wallMs());
  }

  get facts(): readonly Fact[] {
    return this.log.facts;
  }

  /** Calls the optional `disturb` hook, with which a test injects a fault in the middle of the scenario. */
  disturb(): Promise<void> {
    return this.disturbance();
  }

  /** Opens a session and starts the actor in it. If the actor fails, the whole run fails. */
  async start(name: string, actor: Actor): Promise<RunningClient> {
    const performer = await this.stage.enter(name, this.signal);
    const leaving = new AbortController();
    let isHeard = true;
    const emit = (what: FactKind, details?: FactDetails): void => {
      if (isHeard) this.log.add(name, what, details);
    };
    emit('connected');
    const part = { name, client: performer.client, stage: this.stage, signal: leaving.signal, tell: emit };
    const over = actor(part).catch((error) => {
      if (!isHeard) return;
      if (error instanceof SessionLostError) emit('sessionLost');
      this.failing.abort(error);
    });
    const client: RunningClient = {
      name,
      leave: async () => {
        this.clients.delete(client);
        leaving.abort(new Error('The role has ended.'));
        await over;
        await performer.leave();
      },
      die: async () => {
        this.clients.delete(client);
        emit('died');
        isHeard = false;
        await performer.die();
        leaving.abort(new Error('The process is dead.'));
      },
    };
    this.clients.add(client);
    return client;
  }

  /**
   * Resolves with the first reported event (fact) that satisfies `isIt`. Events reported before this call count too.
   */
  until(what: string, isIt: (fact: Fact) => boolean): Promise<Fact> {
    return new Promise((resolve, reject) => {
      const found = this.log.facts.find(isIt);
      if (found !== undefined) return resolve(found);
      const settle = (end: () => void) => {
        unsubscribe();
        this.signal.removeEventListener('abort', onAbort);
        end();
      };
      const onAbort = () => settle(() => reject(this.failure(what)));
      const unsubscribe = this.log.subscribe((fact) => {
        if (isIt(fact)) settle(() => resolve(fact));
      });
      this.signal.addEventListener('abort', onAbort);
      if (this.signal.aborted) onAbort();
    });
  }

  /**
   * Fails unless `isSo` is true.
   *
   * @throws ScenarioFailure
   */
  must(isSo: boolean, what: string): void {
    if (!isSo) throw new ScenarioFailure(what);
  }

  /** Stops all clients and closes their sessions. */
  async end(): Promise<void> {
    await Promise.all([...this.clients].map((client) => client.leave()));
  }

  private failure(what: string): Error {
    const { reason } = this.signal;
    const why = reason instanceof Error ? reason.message : String(reason);
    return new ScenarioFailure(`Stopped while waiting until ${what}: ${why}`);
  }
}
