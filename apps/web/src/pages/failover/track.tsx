import { formatCount } from '../../shared/i18n/format.ts';
import bandCss from '../../shared/member/band.module.css';
import { type ChartBand, percent, type TotalLane } from './chart.ts';
import { fittingText, type MeasureText, spreadLabels } from './fit-labels.ts';
import css from './lanes.module.css';

/** Fewer clients do not fill the height of a lane. */
const SCALE_MIN = 8;

/** The width of the lanes, and of a text in their font. */
export interface Ruler {
  readonly widthPx: number;
  readonly measure: MeasureText;
}

interface Stretch {
  readonly from: number;
  readonly to: number;
}

function stretchesOf<State>(bands: readonly ChartBand<State>[]): (ChartBand<State> & Stretch)[] {
  return bands.map((band, index) => ({ ...band, to: bands[index + 1]?.from ?? 1 }));
}

const edgesOf = ({ from, to }: Stretch) => ({ left: percent(from), right: percent(1 - to) });

function textWithin({ from, to }: Stretch, texts: string[], { widthPx, measure }: Ruler): string | undefined {
  return fittingText({ fromPx: from * widthPx, toPx: to * widthPx, texts }, measure);
}

interface BandsProps<State> {
  readonly bands: readonly ChartBand<State>[];
  readonly text: (band: ChartBand<State>) => string;
  readonly ruler: Ruler;
}

/** Draws the states of a lane. A label that does not fit whole is left to screen readers and the tooltip. */
export function Bands<State>({ bands, text, ruler }: BandsProps<State>) {
  return (
    <ol>
      {stretchesOf(bands).map((band, index) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: a band moves, and has no identity but its position.
          key={index}
          className={bandCss.band}
          data-state={band.state}
          title={text(band)}
          style={edgesOf(band)}
        >
          <span className={textWithin(band, [text(band)], ruler) ? undefined : 'unseen'}>{text(band)}</span>
        </li>
      ))}
    </ol>
  );
}

/** Writes the length of each outage above its band, if that is too narrow to hold it. */
export function OutageLengths<State>(
  props: BandsProps<State> & { readonly length: (band: ChartBand<State>) => string | null },
) {
  const { bands, text, length, ruler } = props;
  const wanted = stretchesOf(bands).flatMap((band) => {
    const took = length(band);
    if (took === null || textWithin(band, [text(band)], ruler)) return [];
    return { fromPx: band.from * ruler.widthPx, toPx: band.to * ruler.widthPx, texts: [took] };
  });
  return spreadLabels(wanted, ruler.widthPx, ruler.measure).map((label) => (
    <i
      key={label.centrePx}
      className={css.length}
      style={{ left: label.centrePx }}
      data-label={label.text}
      aria-hidden="true"
    />
  ));
}

/** Draws the clients of all members as one curve, with a dashed line at their level before the outage. */
export function TotalCurve({ total: { counts, before } }: { readonly total: TotalLane }) {
  const highest = Math.max(SCALE_MIN, before ?? 0, ...counts.map(({ state }) => state ?? 0));
  const yOf = (count: number): number => 1 - count / highest;
  const steps = stretchesOf(counts);
  const line = steps.map(({ state, from, to }, index) => {
    if (state === null) return '';
    return `${steps[index - 1]?.state == null ? 'M' : 'L'}${from} ${yOf(state)}H${to}`;
  });
  return (
    <svg className={css.curve} viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      {steps.map(({ state, from, to }) =>
        state ? (
          <rect key={from} x={from} y={yOf(state)} width={to - from} height={state / highest}>
            <title>{formatCount(state)}</title>
          </rect>
        ) : null,
      )}
      {before === null ? null : <line x1={0} x2={1} y1={yOf(before)} y2={yOf(before)} />}
      <path d={line.join('')} />
    </svg>
  );
}
