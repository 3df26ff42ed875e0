import Type, { type Static } from 'typebox';
import { hex64, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';

/**
 * Ids of the demo actors. An actor is a group of clients that generates a sample workload. There are actors for
 * well-known recipes, for a Kafka-like registry, for a small Solr, and for four large simulated products. These have
 * thousands of znodes and run only on request.
 */
export const demoActorId = Type.Union([
  Type.Literal('locks'),
  Type.Literal('masters'),
  Type.Literal('queue'),
  Type.Literal('group'),
  Type.Literal('configuration'),
  Type.Literal('registry'),
  Type.Literal('smallSolr'),
  Type.Literal('kafka'),
  Type.Literal('clickhouse'),
  Type.Literal('solr'),
  Type.Literal('hbase'),
]);
export type DemoActorId = Static<typeof demoActorId>;

/** Kinds of events that a demo client reports. The page has a sentence for each. */
export const demoFactKind = Type.Union([
  Type.Literal('connected'),
  /** The client stopped without closing the session, so its nodes last until the session expires. */
  Type.Literal('died'),
  Type.Literal('sessionLost'),
  Type.Literal('registered'),
  Type.Literal('waits'),
  Type.Literal('holds'),
  Type.Literal('released'),
  Type.Literal('leads'),
  Type.Literal('standsBy'),
  Type.Literal('published'),
  /** A subscriber received a published version of the configuration. */
  Type.Literal('told'),
  Type.Literal('joined'),
  Type.Literal('left'),
  /** A group member saw another one join or leave; the event's `about` names the other one. */
  Type.Literal('seesJoin'),
  Type.Literal('seesLeave'),
  Type.Literal('put'),
  Type.Literal('claimed'),
  Type.Literal('finished'),
]);

export const demoFact = Type.Object(
  {
    /** Sequence number of the event within its demo scenario or actor. */
    n: Type.Integer(),
    atMs: wallMs,
    /** Name of the client: A, B, worker-1, … */
    client: Type.String(),
    what: demoFactKind,
    path: orNull(znodePath),
    /** The fencing token or zxid that belongs to this event, if any. */
    zxid: orNull(hex64),
    /** Subject of the event: the preceding waiter in line, a queue item, a configuration version or a group member. */
    about: orNull(Type.String()),
  },
  noExtraKeys,
);
export type DemoFact = Static<typeof demoFact>;

export const demoClient = Type.Object(
  {
    /** Name of the client, unique within its demo actor: A, B, worker-1, … */
    id: Type.String(),
    isOn: Type.Boolean(),
    /** Alias that is shown in place of the client's session id; null while the client has no session. */
    session: orNull(Type.String()),
    /** The latest event that this client reported; null if there is none yet. */
    lastFact: orNull(demoFact),
  },
  noExtraKeys,
);
export type DemoClientView = Static<typeof demoClient>;

export const demoActor = Type.Object(
  {
    id: demoActorId,
    state: Type.Union([
      Type.Literal('off'),
      Type.Literal('on'),
      Type.Literal('paused'),
      /** The actor's znodes are being deleted. */
      Type.Literal('removing'),
    ]),
    /** Root paths of the subtrees in which this actor keeps its znodes. */
    roots: Type.Array(znodePath),
    /** Whether the actor only imitates the znodes of a product such as Kafka; the page labels it as simulated. */
    isSimulated: Type.Boolean(),
    /** Set if a single client that was switched off starts again by itself after this time, ms. */
    returnsAfterMs: Type.Optional(Type.Number()),
    clients: Type.Array(demoClient),
    /** Why the actor is idle (no quorum, no connection), in English; null if there is no problem. */
    trouble: orNull(Type.String()),
    /**
     * A root path that this demo actor needs but that another client has created; null if there is no such conflict.
     * The actor waits until that znode is deleted.
     */
    takenRoot: orNull(znodePath),
  },
  noExtraKeys,
);
export type DemoActorView = Static<typeof demoActor>;

/**
 * State of the demo, as returned by GET /api/demo. The change stream also pushes it as the change `demo`, at most twice
 * a second. The stream's `reset` message does not include this state, so a page fetches it on load and after each
 * reset. All demo znodes are below the actors' `roots`.
 */
export const demoView = Type.Object(
  {
    /** Whether the demo can run. False for external ensembles, to which the demo never writes. */
    isAvailable: Type.Boolean(),
    isPaused: Type.Boolean(),
    /** Average writes per second over the last ten seconds. Every attempted write counts, acknowledged or not. */
    writesPerSecond: Type.Number(),
    /** Rate limit of the demo: maximum number of writes in any one second. */
    writesPerSecondMax: Type.Integer(),
    actors: Type.Array(demoActor),
    /** Server time at which this state was read, in ms since 1970. Absent if the demo is not available. */
    asOfMs: Type.Optional(Type.Number()),
  },
  noExtraKeys,
);
export type DemoView = Static<typeof demoView>;

/**
 * Body of POST /api/demo/switch: turns one client of a demo actor on or off, or all of its clients if `client` is null.
 * Turning a client off closes its session cleanly.
 */
export const demoSwitchBody = Type.Object(
  { actor: demoActorId, client: orNull(Type.String({ maxLength: 64 })), isOn: Type.Boolean() },
  noExtraKeys,
);
export type DemoSwitchBody = Static<typeof demoSwitchBody>;

/** Body of POST /api/demo/pause: stops all demo writes; the clients keep their sessions, locks and leadership. */
export const demoPauseBody = Type.Object({ isPaused: Type.Boolean() }, noExtraKeys);
export type DemoPauseBody = Static<typeof demoPauseBody>;

/**
 * Body of POST /api/demo/remove: stops a demo actor and deletes the znodes below its roots. If `actor` is null, all
 * actors are stopped, and everything below `/demo` is deleted too. Roots outside of `/demo` are deleted only if the
 * demo created them. The response is sent at once; the actor's state is `removing` until the deletion is done.
 */
export const demoRemoveBody = Type.Object({ actor: orNull(demoActorId) }, noExtraKeys);
export type DemoRemoveBody = Static<typeof demoRemoveBody>;

export const scenarioId = Type.Union([
  Type.Literal('masterElection'),
  Type.Literal('competingLock'),
  Type.Literal('configurationBroadcast'),
  Type.Literal('groupMembership'),
  Type.Literal('workQueue'),
]);
export type ScenarioId = Static<typeof scenarioId>;

/**
 * Body of POST /api/demo/scenario: runs a demo scenario once, below a root znode that is created and deleted with the
 * run. Only one scenario runs at a time.
 */
export const scenarioBody = Type.Object({ scenario: scenarioId }, noExtraKeys);

/**
 * One run of a demo scenario. GET /api/demo/scenario returns the latest run (or null); the stream change `scenario`
 * pushes updates at most four times a second.
 */
export const scenarioView = Type.Object(
  {
    id: Type.Integer(),
    scenario: scenarioId,
    root: znodePath,
    startedAtMs: wallMs,
    state: Type.Union([Type.Literal('running'), Type.Literal('done'), Type.Literal('failed')]),
    /** Why the scenario failed; null if it has not failed. */
    failure: orNull(Type.String()),
    facts: Type.Array(demoFact),
  },
  noExtraKeys,
);
export type ScenarioView = Static<typeof scenarioView>;

export const lastScenario = Type.Object({ run: orNull(scenarioView) }, noExtraKeys);
export type LastScenario = Static<typeof lastScenario>;
