import { isSecret, labelOf } from '@vivarium/applications';
import {
  type DemoView,
  hasDemoClientStarted,
  type LocalText,
  type RecognisedApplication,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { DEMO_ROOT, isDemoMark } from '@vivarium/scenarios';
import { type ApplicationState, isUpToDate } from '../../features/applications/tracker/state.ts';
import { mayHideOutage, unreadOf } from '../../features/applications/views/summary.ts';
import { orNull } from '../../tree/tree-reader.ts';
import type { Collector, CollectorDeps, Gap } from '../engine/collector.ts';
import { say } from '../rules/applications/say.ts';
import { BACKGROUND_OFF, demandAt } from './indexed.ts';

const NAMED_MAX = 3;

/** The state of each application that is neither retired nor a stopped part of the demo. An update reads only what has changed. */
export const applicationStates: Collector<readonly ApplicationState[]> = {
  name: 'applications',
  cost: 'reads',
  open(deps) {
    const { applications } = deps;
    const isStoppedDemo = stoppedDemoIn(deps);
    return {
      everyMs: 1_000,
      async read(round) {
        if (demandAt(round, deps.index) === null) return BACKGROUND_OFF;
        await (round.isForced ? applications.updateNow() : applications.update(round.pace !== 'rest'));
        const value: ApplicationState[] = [];
        for (const state of applications.states)
          if (!state.isForgotten && !(await isStoppedDemo(state.root))) value.push(state);
        return { value, coverage: say((t) => t.coverage(applications.isPartial)) };
      },
    };
  },
};

/** Returns a test for the roots of simulated applications that are switched off or still starting, which is no outage. */
function stoppedDemoIn({ demo, source }: CollectorDeps): (root: string) => Promise<boolean> {
  return async (root) => {
    const { isAvailable, actors } = demo.view();
    const isOff = actors.some((actor) => actor.roots.includes(root) && !isRunning(actor));
    if (!isAvailable || !isOff) return false;
    // The large demo uses the usual paths, where a real application may be instead.
    return isWithin(root, DEMO_ROOT) || isDemoMark(orNull(await source.tree.data(root))?.data ?? null);
  };
}

function isRunning({ state, clients }: DemoView['actors'][number]): boolean {
  return state !== 'off' && state !== 'removing' && clients.some(hasDemoClientStarted);
}

/** Names the znodes that a model may not read. A secured application protects its secrets, and is judged without them. */
function deniedOf({ refusals }: ApplicationState): LocalText | null {
  const paths = [...refusals].filter((path) => !isSecret(path)).sort();
  return paths.length === 0 ? null : say((t) => t.denied(paths.length, paths.slice(0, NAMED_MAX)));
}

/** Returns what these applications' models lack. */
export function gapsOf(states: readonly ApplicationState[]): Gap[] {
  // A pending gap withholds the verdict, so it must be among the named ones.
  const behindFirst = states.toSorted((a, b) => Number(isUpToDate(a)) - Number(isUpToDate(b)));
  const gaps = behindFirst.flatMap((state): Gap[] => {
    const denied = isUpToDate(state) ? deniedOf(state) : null;
    const unread = denied ?? unreadOf(state);
    if (unread === null) return [];
    const reason = say((t, language) => t.unread(labelOf(state, language), unread[language]));
    const { id: about, overdueSinceMs: sinceMs } = state;
    if (!isUpToDate(state))
      return [
        {
          code: 'catchingUp',
          about,
          reason,
          setting: '--tap',
          isPending: true,
          ...(sinceMs !== null && { sinceMs }),
        },
      ];
    return [
      {
        code: denied === null ? 'unread' : 'denied',
        about,
        reason,
        withholdsVerdict: denied !== null || mayHideOutage(state),
      },
    ];
  });
  const decisive = gaps.find(({ withholdsVerdict }) => withholdsVerdict);
  return gaps.filter((gap, at) => at < NAMED_MAX || gap === decisive);
}

/** The applications that use the ensemble, with the roles of their clients. Names of clients can be znode data. */
export const applications: Collector<readonly RecognisedApplication[]> = {
  name: 'roles of clients',
  cost: 'reads',
  open: (deps) => ({
    everyMs: 10_000,
    async read(round) {
      if (demandAt(round, deps.index) === null) return BACKGROUND_OFF;
      await deps.applications.update(round.pace !== 'rest');
      return { value: deps.applications.listed.applications };
    },
  }),
};
