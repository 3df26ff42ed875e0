import type { EnsembleView, StandingView } from '@vivarium/contract';
import { hasQuorum, isPartlySeen } from '@vivarium/timeline';
import { useState } from 'react';
import { glyphOf } from '../../shared/member/appearance.ts';
import { isMinority } from '../../shared/member/verdict.ts';
import { useLive } from '../../shared/stores/live.ts';
import type { GlyphKind } from '../../shared/ui/glyph.tsx';
import type { WriteState } from './states.ts';

const SIGHTINGS_KEPT = 200;

/** The state that the page was told at `atMs`, by the server's clock. It holds until the next sighting. */
export interface Sighting {
  readonly atMs: number;
  /** By member id; empty while the page has no connection. */
  readonly members: Readonly<Record<number, GlyphKind>>;
  readonly writes: WriteState;
  /** Id of the latest election that had ended. */
  readonly after: number | undefined;
  /** Id of the election that was running. */
  readonly during?: number | undefined;
}

/** Returns the changes of state since the page was opened, oldest first. They continue the lanes between elections. */
export function useTrace({ members, standing, failovers }: EnsembleView): readonly Sighting[] {
  const isLive = useLive(({ link }) => link.state === 'live');
  const skewMs = useLive((now) => now.skewMs);
  const [known, setKnown] = useState({ key: '', trace: [] as readonly Sighting[] });
  const seen: Omit<Sighting, 'atMs'> = {
    members: isLive ? Object.fromEntries(members.map((each) => [each.id, glyphOf(each, standing)])) : {},
    writes: isLive ? writeStateOf(standing) : 'unknown',
    after: failovers.findLast(({ state }) => state === 'ended')?.id,
    during: failovers.findLast(({ state }) => state === 'running')?.id,
  };
  const key = JSON.stringify(seen);
  if (key === known.key) return known.trace;
  // The outage of a withdrawn record was never proven.
  const earlier = known.trace.map(
    (each): Sighting =>
      each.during === undefined || failovers.some(({ id }) => id === each.during)
        ? each
        : { ...each, writes: 'unknown' },
  );
  const trace = [...earlier, { ...seen, atMs: Date.now() + skewMs }].slice(-SIGHTINGS_KEPT);
  setKnown({ key, trace });
  return trace;
}

function writeStateOf({ verdict, gapSinceMs }: StandingView): WriteState {
  const serves = hasQuorum(verdict);
  if (serves === null || verdict.kind === 'split' || isPartlySeen(verdict)) return 'unknown';
  if (!serves || gapSinceMs !== null) return 'blocked';
  return verdict.kind === 'led' && isMinority(verdict) ? 'unknown' : 'writable';
}
