import type { FailoverView } from '@vivarium/contract';
import { ledSince } from '@vivarium/timeline';
import { useTranslate } from '../../shared/i18n/language.ts';
import { pairsOf } from '../../shared/member/appearance.ts';
import { type DrawnMember, RingScene } from '../../shared/ring/ring-scene.tsx';
import type { FailoverChartData } from './chart.ts';
import { useFailoverTexts } from './en.ts';
import { candidateAt } from './votes.ts';

interface RecordedRingProps {
  readonly view: FailoverView;
  readonly chart: FailoverChartData;
  /** Position of the replay; infinite for the end of the election. */
  readonly tMs: number;
}

/** Draws the ring with the states that the lanes have at the position of the replay. */
export function RecordedRing({ view, chart: { lanes }, tMs }: RecordedRingProps) {
  const tFailover = useFailoverTexts();
  const t = useTranslate();
  const { fromEpoch, toEpoch, fromLeader, toLeader } = view.summary;
  const isDecided = tMs >= (ledSince(view) ?? Number.POSITIVE_INFINITY);
  const members = lanes.map(({ id, name, state, bands, member }): DrawnMember => {
    const isVoter = member?.role !== 'observer' && bands.every((band) => band.state !== 'observer');
    const votesFor = state === 'looking' && isVoter ? candidateAt(view, id, tMs) : null;
    return {
      id,
      name,
      isVoter,
      votesFor,
      leads: state === 'leader' && id === (isDecided ? toLeader : fromLeader),
      role: t(`glyph.${state}`),
      glyph: state,
    };
  });
  const isolated = lanes.filter(({ state }) => state === 'isolated').map(({ id }) => id);
  return (
    <RingScene
      label={tFailover('ring.recorded')}
      members={members}
      epoch={isDecided ? (toEpoch ?? fromEpoch) : fromEpoch}
      links={pairsOf(lanes.map(({ id }) => id))}
      isCut={({ a, b }) => isolated.includes(a) || isolated.includes(b)}
      isElecting={
        !members.some(({ leads }) => leads) &&
        lanes.some(({ state }) => state === 'looking' || state === 'notServing')
      }
    />
  );
}
