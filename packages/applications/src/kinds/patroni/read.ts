import { createLocalizer } from '@vivarium/base';
import type { ProcessState } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { Backlog, Leadership, Model, OwnProblem, Process } from '../../model/model.ts';
import type { ModelTree } from '../../model/model-tree.ts';
import {
  type Child,
  childrenOf,
  goneProcess,
  jsonIn,
  leadershipAt,
  objectOf,
  processAt,
  textIn,
  textOf,
  type ZnodeJson,
} from '../../model/reading.ts';
import { patronictl } from './commands.ts';
import { enTexts } from './en.ts';
import { lastLeaderOf, slotOf } from './last-leader.ts';
import { zhTexts } from './zh.ts';

const localize = createLocalizer({ en: enTexts, zh: zhTexts });
const ROLE = 'patroniMember';
/**
 * The leader and a replica report their positions up to `loop_wait` apart, so a busy cluster always seems to lag by
 * more than `maximum_lag_on_failover`, whose default is 1 MiB.
 */
const LAG_LIMIT_BYTES = 256 * 1_024 ** 2;
/** How long a replica may be away for a restart, ms. */
const RESTART_MS = 300_000;

interface Member extends Child {
  readonly json: ZnodeJson;
}

const numberOf = (value: unknown): number | null => (typeof value === 'number' ? value : null);
/** Patroni accepts these words for true (parse_bool in utils.py). */
const isOn = (value: unknown): boolean =>
  /^(on|true|yes|1)$/i.test(typeof value === 'object' ? '' : String(value));

/** Maps PostgresqlState of postgresql/misc.py. Patroni stays registered while its PostgreSQL is stopped. */
function stateOf({ json }: Member): ProcessState {
  const state = textOf(json.state);
  if (state === null) return 'unknown';
  return state === 'running' ? 'live' : /^stop|failed$|^crashed$/.test(state) ? 'disabled' : 'starting';
}

/** The tag `nofailover` takes precedence over `failover_priority` (tags.py). */
function mayLead({ json }: Member): boolean {
  const { nofailover, failover_priority: priority } = objectOf(json.tags);
  return nofailover == null ? Number(textOf(priority) ?? 1) > 0 : !nofailover;
}

/** Lists the members, and those that the stored keys still name. */
function processesOf(
  root: string,
  members: readonly Member[],
  sync: ZnodeJson,
  status: ZnodeJson,
  lastLeader: string | null,
): Process[] {
  // In synchronous mode only these members may be promoted (is_healthiest_node in ha.py).
  const inSync = [sync.leader, ...(textOf(sync.sync_standby) ?? '').split(',')].map((name) =>
    textOf(name)?.trim(),
  );
  const cellsOf = (name: string) => ({
    sync: name === inSync[0] ? 'leader' : inSync.includes(name) ? 'standby' : null,
    ...(name === lastLeader && { last: 'leader' }),
  });
  const present = members.map((member) => ({
    ...processAt(member, ROLE, member.name),
    state: stateOf(member),
    cells: {
      ...cellsOf(member.name),
      postgres: textOf(member.json.replication_state) ?? textOf(member.json.state),
      timeline: numberOf(member.json.timeline),
    },
  }));
  // `retain_slots` holds the names of slots, not of members.
  const known = new Set(members.map(({ name }) => slotOf(name)));
  const absent = (key: string, names: readonly unknown[]) =>
    names.flatMap((name) => {
      if (typeof name !== 'string' || name === '' || name === '*' || known.has(slotOf(name))) return [];
      known.add(slotOf(name));
      return [{ ...goneProcess(joinPath(root, key), ROLE, name), cells: cellsOf(name) }];
    });
  const retained = Array.isArray(status.retain_slots) ? status.retain_slots : [];
  return [
    ...present,
    ...absent('sync', inSync),
    ...absent('history', [lastLeader]),
    ...absent('status', retained),
  ];
}

function lagOf(replica: Member, leader: Member, position: number | null): Backlog {
  const { name, path, json } = replica;
  const own = numberOf(json.xlog_location);
  const waiting = own === null || position === null ? null : Math.max(0, position - own);
  // Members report `replication_state` since Patroni 3.0.4.
  const reportsState = (textOf(json.version) ?? '').localeCompare('3.0.4', 'en', { numeric: true }) >= 0;
  const isCutOff = reportsState && json.replication_state === undefined;
  const stopped = isCutOff ? { stopped: localize((t) => t.notStreaming(name, leader.name)) } : {};
  return {
    name,
    path,
    waiting,
    mayBeUnknown: true,
    isBytes: true,
    oldestMs: null,
    limit: LAG_LIMIT_BYTES,
    mayGrowBy: 0,
    ...stopped,
  };
}

function problemsOf(
  root: string,
  processes: readonly Process[],
  replicas: readonly Member[],
  config: ZnodeJson,
  sync: ZnodeJson,
): OwnProblem[] {
  const common = { level: 'soon', pendingMs: RESTART_MS, copy: patronictl('list', root) } as const;
  const isSynchronous = isOn(config.synchronous_mode) || config.synchronous_mode === 'quorum';
  const lacksStandby = isSynchronous && !config.standby_cluster && 'leader' in sync && !sync.sync_standby;
  const down = processes.filter(({ state }) => state === 'gone' || state === 'disabled');
  if (lacksStandby && isOn(config.synchronous_mode_strict)) {
    const texts = localize((t) => t.writesWait(down[0]?.name));
    return [{ key: 'writes-wait', level: 'now', path: joinPath(root, 'sync'), texts, copy: common.copy }];
  }
  // Members are stopped on purpose during a pause, which has its own finding.
  if (isOn(config.pause)) return [];
  if (down.length === 0 && lacksStandby && processes.length > 1)
    return [
      { ...common, key: 'no-standby', path: joinPath(root, 'sync'), texts: localize((t) => t.noStandby) },
    ];
  if (down.length === 0 && replicas.length > 0 && !replicas.some(mayLead))
    return [{ ...common, key: 'no-candidate', path: root, texts: localize((t) => t.noCandidate) }];
  const supersedes = [
    ...(lacksStandby ? ['no-standby'] : []),
    ...(replicas.some(mayLead) ? [] : ['no-candidate']),
  ];
  return down.map(({ name, path, state }) => {
    const texts = localize((t) => t.replicaDown(name, state === 'gone'));
    return { ...common, key: `replica:${name}`, path, texts, supersedes };
  });
}

export async function readPatroni(root: string, tree: ModelTree): Promise<Model> {
  const read = (name: string) => tree.node(joinPath(root, name));
  const objectAt = async (name: string) => jsonIn(await read(name)) ?? {};
  const [lock, children, config, sync, status, initialize, history] = await Promise.all([
    leadershipAt(tree, joinPath(root, 'leader'), 'leader', (node) => textIn(node) || null),
    childrenOf(tree, joinPath(root, 'members')),
    objectAt('config'),
    objectAt('sync'),
    objectAt('status'),
    read('initialize'),
    read('history'),
  ]);
  const members = children?.map((child) => ({ ...child, json: jsonIn(child.node) ?? {} }));
  const holder = members?.find(({ name }) => lock.holder.is === 'held' && lock.holder.by === name);
  const lastLeader = holder?.name ?? lastLeaderOf(textIn(history) ?? '', sync, status);
  const processes = members === undefined ? null : processesOf(root, members, sync, status, lastLeader);
  const isIdle = holder !== undefined && !['live', 'unknown'].includes(stateOf(holder));
  const isBootstrapping = textIn(initialize) === '';
  const leader: Leadership = {
    ...lock,
    ...(isIdle ? { holder: { is: 'vacant' }, sinceMs: null } : {}),
    // Each promotion begins a timeline.
    term: numberOf(holder?.json.timeline) ?? undefined,
    level: isBootstrapping ? null : 'now',
  };
  const running = members?.filter((member) => stateOf(member) === 'live') ?? [];
  const isKnown = members?.every((member) => stateOf(member) !== 'unknown') === true;
  const primary = isIdle ? undefined : holder;
  const replicas = members?.filter((member) => member !== holder) ?? [];
  const position = numberOf(status.optime) ?? numberOf(primary?.json.xlog_location);
  return {
    facts: { kind: 'patroni', members: isKnown ? running.length : null, leader: leader.holder },
    processes,
    leaders: [leader],
    backlogs:
      primary === undefined
        ? []
        : running.filter((each) => each !== primary).map((each) => lagOf(each, primary, position)),
    failoverOff: isOn(config.pause) ? joinPath(root, 'config') : undefined,
    isAtRest: isBootstrapping,
    problems: primary === undefined ? [] : problemsOf(root, processes ?? [], replicas, config, sync),
    notes: isBootstrapping ? [localize((t) => t.bootstrapping)] : [],
  };
}
