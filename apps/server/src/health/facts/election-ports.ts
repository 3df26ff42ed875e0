import { dial } from '@vivarium/client';
import { hostOf } from '@vivarium/contract';
import { readConfiguration } from '@vivarium/observe';
import { DAY_MS } from '@vivarium/timeline';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import { configOf } from '../../source/ensemble/members/read-config.ts';
import type { Collector } from '../engine/collector.ts';
import { conf } from './commands.ts';
import type { MemberState } from './member-state.ts';
import { apacheRelease } from './releases.ts';
import { isServing } from './status.ts';

export type ElectionServerLine = NonNullable<
  ReturnType<ReturnType<typeof readConfiguration>['members']['get']>
>;

export interface ElectionPort {
  /** The member's address for clients. */
  readonly address: string;
  /** `host:port` in the server lines of its peers; null if these are not known. */
  readonly at: string | null;
  /** `elsewhere`: Vivarium reaches the member by another way than its peers do, as through a tunnel. */
  readonly state: 'open' | 'refused' | 'silent' | 'elsewhere' | 'unknown';
}

const ANSWER_MS = 2_000;
/** Apache logs a warning for each connection to this port, so an open port is tried again only after a restart or a day. */
const AGAIN_MS = { open: DAY_MS, refused: 0, silent: 600_000, elsewhere: 600_000, unknown: 0 };

export const isWildcard = (host: string): boolean => /^[[\]0.:]+$/.test(host);
export const isLoopback = (host: string): boolean => /^(?:localhost$|127\.|::1$|(?:0:){7}1$)/.test(host);

/** Returns the server lines in a member's answer to `conf`. */
export function serverLines(settings: ReadonlyMap<string, string>): ReadonlyMap<number, ElectionServerLine> {
  return readConfiguration([...settings].map((pair) => pair.join('=')).join('\n')).members;
}

/** Whether a member is a voter that runs Apache's server. Our own members report such faults themselves. */
export function isApacheVoter({ role, version, mode }: MemberState): boolean {
  return (
    role !== 'observer' && mode !== 'observer' && mode !== 'standalone' && apacheRelease(version) !== null
  );
}

/** Whether the election port of each serving voter accepts a connection. Nothing is sent over it. */
export const electionPorts: Collector<readonly ElectionPort[]> = {
  name: 'election ports',
  cost: 'reads',
  open({ source: { status, writer } }, follow) {
    const confNow = follow(conf);
    let knownPorts = new Map<string, ElectionPort & { readonly atMs: number; readonly uptimeMs: number }>();
    return {
      everyMs: { rest: 60_000, watched: 30_000, hurried: 3_000 },
      async read({ nowMs }) {
        const voters = status.viewModel
          .view()
          .members.filter((each) => isServing(each) && isApacheVoter(each));
        if (voters.length < 2) return { value: [] };
        // The AdminServer's answer has no server lines.
        const lists = (confNow().value ?? [])
          .map(({ value }) => serverLines(value))
          .filter(({ size }) => size > 0);
        if (lists.length < 2) lists.push(readConfiguration((await configOf(writer.client)) ?? '').members);
        const ports = voters.map(async ({ address, server, uptimeMs: uptime }) => {
          const last = knownPorts.get(address);
          const uptimeMs = uptime ?? 0;
          if (last !== undefined && uptimeMs >= last.uptimeMs && nowMs - last.atMs < AGAIN_MS[last.state])
            return { ...last, uptimeMs };
          const line = lists
            .flatMap((list) => list.get(server ?? -1) ?? [])
            .find(({ host }) => !isWildcard(host));
          const state = line === undefined ? 'unknown' : await tried(hostOf(address), line, writer.clients);
          const at = line === undefined ? null : `${line.host}:${line.electionPort}`;
          return { address, at, state, atMs: nowMs, uptimeMs } as const;
        });
        const value = await Promise.all(ports);
        knownPorts = new Map(value.map((port) => [port.address, port]));
        return { value };
      },
    };
  },
};

/** Connects only to a host that Vivarium polls anyway, and only if the member's peers dial the same machine. */
async function tried(
  host: string,
  line: ElectionServerLine,
  clients: EnsembleClients,
): Promise<ElectionPort['state']> {
  if (clients.route.proxy !== undefined || !(await isSameMachine(host, line.host, clients)))
    return 'elsewhere';
  return new Promise((resolve) => {
    const socket = dial({ host, port: line.electionPort }, clients.route);
    const end = (state: ElectionPort['state']): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(state);
    };
    const timer = setTimeout(() => end('silent'), ANSWER_MS);
    socket.once('connect', () => end('open'));
    socket.on('error', ({ code }: NodeJS.ErrnoException) =>
      end(code === 'ECONNREFUSED' ? 'refused' : 'silent'),
    );
  });
}

async function isSameMachine(one: string, other: string, { addressesOf }: EnsembleClients): Promise<boolean> {
  if (one === other) return true;
  const resolved = (host: string): Promise<string[]> =>
    addressesOf(host).then(
      (all) => all.map(({ address }) => address),
      () => [],
    );
  const [ours, theirs] = await Promise.all([resolved(one), resolved(other)]);
  return ours.some((address) => theirs.includes(address));
}
