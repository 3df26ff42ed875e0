import { ElectionProbe, EnsembleObserver, type EnsembleObserverOptions } from '@vivarium/observe';
import { type EnsembleView, isFailingOver } from '@vivarium/timeline';
import type { Stage } from './faults.ts';
import { MonitoringSession } from './monitoring-session.ts';
import { listOfMembers, polledMembers } from './set-up.ts';

export type CreateObserver = (options: EnsembleObserverOptions) => EnsembleObserver;

const PROBE_SID = 1_000;

/** Starts the observer with the settings of `vivarium up --connect`. */
export function startObserver(
  stage: Stage,
  create: CreateObserver = (options) => new EnsembleObserver(options),
): EnsembleObserver {
  const { world, machine, way, setUp } = stage;
  const isListed = setUp.version !== '3.4.14';
  const observer = create({
    ...optionsOf(stage, isListed),
    pollIntervalMs: 6_000,
    busyIntervalMs: 50,
    ...(setUp.hasSessions ? { openLink: ({ host }) => new MonitoringSession(host, way, machine) } : {}),
  });
  observer.start();
  if (isListed) list(observer, stage);
  if (!setUp.hasProbe) return observer;
  const probe = new ElectionProbe({
    sid: PROBE_SID,
    members: world.hosts.map(({ sid, node }) => ({ id: sid, host: node, electionPort: 3888 })),
    onEvent: (event) => observer.accept(event),
    clock: machine,
    dial: ({ host }) => way.dialElectionPort(host),
  });
  probe.start();
  observer.subscribe((_entry, view) => {
    if (isFailingOver(view)) probe.hurry();
  });
  return observer;
}

/** Takes one round of answers as `vivarium status` does, which can read the list of members only if one of them serves. */
export function observeOnce(stage: Stage, hasSession: boolean): Promise<EnsembleView> {
  const isListed = hasSession && stage.setUp.version !== '3.4.14';
  const observer = new EnsembleObserver(optionsOf(stage, isListed));
  observer.start();
  if (isListed) list(observer, stage);
  return new Promise((resolve) =>
    observer.subscribe(({ event }, view) => {
      const isDone = view.members.every(
        ({ isPolled, version, failure }) => isPolled === false || version !== null || failure !== null,
      );
      if (!isDone || event.type === 'dataSourceChanged') return;
      observer.stop();
      resolve(view);
    }),
  );
}

function optionsOf({ world, machine, way, setUp }: Stage, isListed: boolean): EnsembleObserverOptions {
  const members = polledMembers(setUp, (sid) => world.host(sid).node, isListed);
  return { members, findsSharedAddresses: true, historyCapacity: 1, clock: machine, ask: way.ask };
}

function list(observer: EnsembleObserver, { machine, setUp }: Stage): void {
  const stamp = { seq: 0, atMs: machine.nowMs(), wallMs: machine.wallMs(), member: 0 };
  observer.accept({ ...stamp, ...listOfMembers(setUp) });
}
