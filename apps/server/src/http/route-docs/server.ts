import type { GuardView, MaintenanceWindow } from '@vivarium/contract';
import type { RouteDocs } from './route-doc.ts';
import { NOW_MS, PATH, STAT, UNDO } from './samples.ts';

const LOCKED: GuardView = {
  connection: 'prod',
  mode: 'locked',
  unlockedUntilMs: null,
  prefixes: ['/zookeeper'],
};
const WINDOW: MaintenanceWindow = {
  id: '5f3a9c1e',
  member: 'zk2:2181',
  reason: 'Kernel upgrade',
  who: 'token:ci',
  atMs: NOW_MS,
  untilMs: NOW_MS + 1_800_000,
};
const STANDALONE = { kind: 'standalone', id: 1, name: 'zk1:2181' } as const;

export const SERVER_DOCS = {
  'GET /healthz': {
    description: 'Reports that the server is running. It says nothing about the ensembles.',
    response: { status: 'ok' },
  },
  'GET /metrics': {
    description: "Returns the ensemble's metrics in the Prometheus text format.",
    response: '# TYPE vivarium_quorum gauge\nvivarium_quorum 1\n',
  },
  'GET /api/openapi.json': {
    description: 'Returns the OpenAPI document of this API.',
    response: '{"openapi":"3.1.0","info":{…},"paths":{…}}',
  },
  'GET /api/docs': {
    description: 'Returns the OpenAPI document as a web page.',
    response: '<!doctype html><html lang="en">…</html>',
  },
  'GET /api/server/me': {
    description: 'Identifies the caller. Use it to check a token.',
    response: {
      id: 'token:ci',
      name: 'ci',
      groups: [],
      how: 'token',
      since: '2026-12-18T03:31:17.588Z',
      until: '2027-03-18T03:31:17.588Z',
    },
  },
  'GET /api/server/ensembles': {
    description:
      "Lists the ensembles that the caller may see. An ensemble's routes begin with `/api/c/NAME/`.",
    response: {
      nowMs: NOW_MS,
      ensembles: [
        {
          name: 'prod',
          title: 'prod',
          tag: 'PROD',
          state: 'well',
          sinceMs: null,
          verdict: STANDALONE,
          members: [{ name: 'zk1:2181', mode: 'standalone', isDown: false, isBehind: false }],
          leader: null,
          lag: null,
          writesPerSecond: 2,
          connections: 14,
          alerts: [],
          uses: [],
          openBy: [],
          isAdded: false,
        },
      ],
      kinds: {},
      canAdd: false,
      configFault: null,
    },
  },
  'GET /api/health': {
    description: 'Returns the health verdict, the findings, and the checks that passed or could not run.',
    response: {
      verdict: {
        state: 'healthy',
        now: 0,
        soon: 0,
        advice: 0,
        muted: 0,
        passed: 0,
        unchecked: 0,
        pending: 0,
      },
      findings: [],
      limits: {},
      checkedAtMs: NOW_MS,
      passed: [],
      unchecked: [],
      coverage: [],
    },
  },
  'GET /api/maintenance': {
    description: 'Lists the active and the ended maintenance windows, newest first.',
    response: { active: [WINDOW], ended: [] },
  },
  'POST /api/maintenance/start': {
    description:
      'Starts a maintenance window for a member, or for the whole ensemble if `member` is absent. It replaces an active window of the same member.',
    body: { member: 'zk2:2181', reason: 'Kernel upgrade', forMs: 1_800_000 },
    response: WINDOW,
  },
  'POST /api/maintenance/end': {
    description:
      'Ends the active maintenance window with this `id`, that of `member`, or else that of the whole ensemble. A problem that remains then sends its alert.',
    body: { id: WINDOW.id },
    response: { ...WINDOW, untilMs: NOW_MS + 600_000, endedBy: 'token:ci' },
  },
  'GET /api/guard': {
    description:
      'Returns the safe mode and the protected paths. `connection` is the name that unlocks the ensemble.',
    response: LOCKED,
  },
  'POST /api/guard': {
    description:
      'Unlocks the ensemble for 15 minutes, locks it again, or changes its safe mode or protected paths. To unlock a PROD ensemble, give a `reason` of at least 10 characters.',
    body: { action: 'unlock', name: 'prod', reason: 'Enable debug logging' },
    response: { ...LOCKED, unlockedUntilMs: NOW_MS + 900_000 },
  },
  'GET /api/audit': {
    description:
      'Lists audit records, newest first. While `more` is true, repeat the request with the last `seq` as `before`.',
    query: { op: 'setData' },
    response: {
      records: [
        {
          seq: 42,
          at: '2026-12-18T03:31:17.588Z',
          kind: 'write',
          op: 'setData',
          who: 'token:ci',
          from: '192.0.2.7',
          connection: 'prod',
          path: PATH,
          members: [],
          expectsVersion: 2,
          oldSha256: null,
          newSha256: null,
          reason: 'Enable debug logging',
          ticket: null,
          job: null,
          undoes: null,
          outcome: 'ok',
          undo: UNDO.id,
        },
      ],
      more: false,
    },
  },
  'POST /api/ensemble/control': {
    description:
      'Kills, restarts, pauses or resumes a member of the embedded ensemble, or cuts or restores its links to other members. It responds when the action has taken effect, without waiting for an election.',
    body: { action: 'kill', member: 2 },
    response: {
      consequence: {
        outcome: 'quorumKept',
        voters: 3,
        needed: 2,
        before: 3,
        after: 2,
        cutOff: [],
        clientsMove: 1,
      },
    },
  },
  'POST /api/sessions/close': {
    description:
      'Ends a session of the embedded ensemble, and deletes its ephemeral znodes. Its client learns that the session has expired. `id` is the session ID as a string: hexadecimal after `0x`, or decimal.',
    body: { id: '0x1000a3c5e7f0002' },
    response: { alias: 's-5f3a9c1e', vanished: 1 },
  },
  'POST /api/ensemble/canary': {
    description:
      'Starts or stops the canary, which measures write downtime by writing to `/vivarium/canary` once a second.',
    body: { enabled: true },
    response: {
      verdict: STANDALONE,
      reasons: [],
      epoch: 0,
      leader: null,
      cuts: [],
      gapSinceMs: null,
      canary: { enabled: true, path: '/vivarium/canary', lastAckAtMs: null, latencyMs: null },
    },
  },
  'POST /api/ticket': {
    description: 'Returns a ticket for the stream. It can be used once, within 30 seconds.',
    response: { ticket: 'TICKET' },
  },
  'GET /api/stream': {
    description:
      'Opens a WebSocket that sends changes as they happen. Send `{"type":"hello","ticket":"TICKET"}` within 5 seconds, and then subscribe with `{"type":"look","open":["/app"],"focus":"/app/config"}`.',
    response: {
      type: 'batch',
      seq: 7,
      nowMs: NOW_MS,
      changes: [{ kind: 'znode', change: 'stat', path: PATH, stat: STAT }],
    },
  },
} satisfies Partial<RouteDocs>;
