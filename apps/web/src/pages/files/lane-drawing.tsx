import type { CopyView, ZxidPoint } from '@vivarium/contract';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useFilesTexts } from './en.ts';
import {
  type FileShape,
  isDamaged,
  logShapes,
  missingPart,
  type PositionScale,
  snapshotShapes,
  tearOf,
  textWidth,
} from './lane-layout.ts';
import css from './lanes.module.css';

/** Vertical layout in px: a line of words, the snapshots, and the logs. */
const Y = { words: 15, snapshot: 26, log: 35, logText: 51 };
const LOG_HEIGHT = 24;
const HEIGHT = 70;

/** The axis that all lanes share. */
export interface Axis {
  readonly x: PositionScale;
  readonly width: number;
  readonly ticks: readonly ZxidPoint[];
  /** Position at which the newest copy ends; null if there is nothing to compare with. */
  readonly end: number | null;
}

/** Labels the ticks with their zxid and time. The date stands wherever it changes. */
export function AxisDrawing({ x, width, ticks }: Axis) {
  let day = '';
  const timeOf = (atMs: number): string => {
    const stamp = formatTimestamp(atMs);
    const isSameDay = day !== '' && stamp.startsWith(day);
    day = stamp.slice(0, 10);
    return isSameDay ? stamp.slice(11) : stamp.slice(5);
  };
  return (
    <svg width={width} height={34} aria-hidden="true">
      {ticks.map(({ zxid, atMs, position }) => (
        <g key={zxid} transform={`translate(${x(position)})`}>
          <path className={css.grid} d="M0 2v32" />
          <text x={5} y={12}>
            {zxid}
          </text>
          <text x={5} y={27}>
            {atMs === null ? '' : timeOf(atMs)}
          </text>
        </g>
      ))}
    </svg>
  );
}

/** Draws the snapshots and logs of one copy, with its damage and what only other copies have. */
export function LaneDrawing({ copy, axis }: { readonly copy: CopyView; readonly axis: Axis }) {
  const t = useFilesTexts();
  const local = useLocalText();
  const { x, width, ticks, end } = axis;
  const logs = logShapes(copy.files, x, width);
  const snapshots = snapshotShapes(copy.files, x, width);
  const missing = copy.behind === 0 ? null : missingPart(copy.files, end, x, width);
  const titleOf = ({ files: [first, ...more] }: FileShape): string =>
    more.length > 0
      ? t('merged', { name: first.name, n: more.length })
      : [first.name, first.damage && local(first.damage.label)].filter(Boolean).join(': ');
  const damaged = logs.find(isDamaged) ?? snapshots.find(isDamaged);
  const damage = damaged?.files[0].damage;
  const lacks = copy.behind ? t('behind', { n: copy.behind }) : '';
  const isLackInside = missing !== null && missing.right - missing.left > textWidth(lacks) + 24;
  const endX = end === null || x(end) > width ? null : x(end);
  return (
    <svg width={width} height={HEIGHT} role="img" aria-label={t('lane', { name: copy.name })}>
      {ticks.map(({ zxid, position }) => (
        <path key={zxid} className={css.grid} d={`M${x(position)} 0v${HEIGHT}`} />
      ))}
      {missing === null ? null : (
        <rect
          className={css.missing}
          x={missing.left}
          y={Y.log}
          width={missing.right - missing.left}
          height={LOG_HEIGHT}
        />
      )}
      {isLackInside ? (
        <text x={(missing.left + missing.right) / 2} y={Y.logText} textAnchor="middle">
          {lacks}
        </text>
      ) : null}
      {endX === null ? null : <path className={css.end} d={`M${endX} 0v${HEIGHT}`} />}
      {logs.map((shape) => (
        <Log
          key={shape.files[0].name}
          shape={shape}
          title={titleOf(shape)}
          tearX={tearOf(shape, copy.last, x)}
        />
      ))}
      {snapshots.map((shape) => (
        <g key={shape.files[0].name} transform={`translate(${shape.left} ${Y.snapshot})`}>
          <title>{titleOf(shape)}</title>
          <path
            className={isDamaged(shape) ? css.tear : css.snapshot}
            d={isDamaged(shape) ? 'M-5-5l10 10m0-10l-10 10' : 'M0-6l6 6-6 6-6-6z'}
          />
          {copy.files.length === 1 ? (
            <text y={Y.logText - Y.snapshot} textAnchor={anchorAt(shape.left, width)}>
              {shape.files[0].name}
            </text>
          ) : null}
        </g>
      ))}
      {damaged && damage ? (
        <LaneLabel
          className={css.damage}
          at={tearOf(damaged, copy.last, x)}
          width={width}
          text={local(damage.label)}
        />
      ) : endX === null || isLackInside ? null : (
        <LaneLabel at={endX} width={width} text={lacks} />
      )}
    </svg>
  );
}

const anchorAt = (x: number, width: number) => (x < 80 ? 'start' : x > width - 80 ? 'end' : 'middle');

function Log({
  shape,
  title,
  tearX,
}: {
  readonly shape: FileShape;
  readonly title: string;
  readonly tearX: number;
}) {
  const { left, right, files } = shape;
  const { name } = files[0];
  const width = right - left;
  return (
    <g data-damaged={isDamaged(shape)} className={css.log}>
      <title>{title}</title>
      <rect x={left} y={Y.log} width={Math.max(2, width - 2)} height={LOG_HEIGHT} />
      {files.length === 1 && width > textWidth(name) + 14 ? (
        <text x={left + 7} y={Y.logText}>
          {name}
        </text>
      ) : null}
      {isDamaged(shape) ? (
        <path
          className={css.tear}
          d={`M${tearX - 4} ${Y.log - 6}l5 4.5-5 4.5 5 4.5-5 4.5 5 4.5-5 4.5 5 4.5-5 4.5`}
        />
      ) : null}
    </g>
  );
}

interface LaneLabelProps {
  readonly className?: string | undefined;
  readonly at: number;
  readonly width: number;
  readonly text: string;
}

/** Words above a point of the lane: to its right if they fit, and otherwise to its left. */
function LaneLabel({ className, at, width, text }: LaneLabelProps) {
  const room = textWidth(text);
  const isRight = at + room < width - 18;
  return (
    <text
      className={className}
      x={isRight ? at + 6 : Math.min(width, Math.max(at - 6, room))}
      y={Y.words}
      textAnchor={isRight ? 'start' : 'end'}
    >
      {text}
    </text>
  );
}
