import { type KeyboardEvent, memo, useState } from 'react';
import { visible } from '../../../shared/path.ts';
import type { Mark, Size, Stem } from './drawing.ts';
import { LINE, MIDDLE, type NameSpot, RISE } from './free-space.ts';
import type { Head } from './large-plants.ts';
import { nextMark } from './next-mark.ts';
import css from './plants.module.css';
import { GROUND } from './small-plants.ts';

const LEAF = 'M0 7C8 1 6 -7 0 -11C-6 -7 -8 1 0 7Z';

export interface PlantsSceneProps {
  readonly label: string;
  readonly size: Size;
  readonly stems: readonly Stem[];
  readonly marks: readonly (Mark | Head)[];
  readonly selected: string | null;
  /** Whether the data is outdated. If so, the subtrees are drawn in grey. */
  readonly isFrozen: boolean;
  /** Accessible names by path. */
  readonly names: ReadonlyMap<string, string>;
  readonly onSelect: (path: string) => void;
  readonly onOpen: (path: string) => void;
}

/** Draws subtrees of znodes as plants. The whole drawing is one tab stop; the arrow keys move the focus within it. */
export const PlantsScene = memo(function PlantsScene(props: PlantsSceneProps) {
  const { size, stems, marks, selected } = props;
  const [hovered, setHovered] = useState<string | null>(null);
  const cursor = marks.some(({ path }) => path === selected) ? selected : (marks[0]?.path ?? null);
  // A label that did not fit is shown only on hover and focus.
  const covered = marks.find(({ path, name, text }) => path === hovered && name === null && text !== '');
  const onKey = (event: KeyboardEvent<SVGSVGElement>) => {
    if (cursor === null || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Enter') props.onOpen(cursor);
    const next = nextMark(marks, cursor, event.key);
    if (next === null) return;
    event.preventDefault();
    props.onSelect(next);
    const all = event.currentTarget.querySelectorAll<SVGGElement>('[data-path]');
    [...all].find((each) => each.dataset.path === next)?.focus();
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: this is a drawing with buttons, not a form.
    <svg
      className={css.drawing}
      width={size.width}
      height={size.height}
      role="group"
      aria-label={props.label}
      data-frozen={props.isFrozen}
      onKeyDown={onKey}
    >
      <path className={css.ground} d={`M0 ${size.height - GROUND}H${size.width}`} />
      {stems.map(({ d, width, look }) => (
        <path key={d} className={css.stem} d={d} strokeWidth={width} data-look={look} />
      ))}
      {marks.map((mark) => (
        // biome-ignore lint/a11y/useSemanticElements: an SVG has no button element.
        <g
          key={mark.path}
          className={css.mark}
          transform={`translate(${mark.x} ${mark.y})`}
          role="button"
          tabIndex={mark.path === cursor ? 0 : -1}
          aria-label={props.names.get(mark.path)}
          aria-pressed={mark.path === selected}
          data-path={mark.path}
          onClick={() => props.onSelect(mark.path)}
          onDoubleClick={() => props.onOpen(mark.path)}
          onPointerEnter={() => setHovered(mark.path)}
          onPointerLeave={() => setHovered(null)}
          onFocus={() => setHovered(mark.path)}
          onBlur={() => setHovered(null)}
          onKeyDown={(event) => {
            if (event.key === ' ') props.onSelect(mark.path);
          }}
        >
          <title>{visible(mark.path)}</title>
          {'flower' in mark ? <FlowerShape head={mark} /> : <Shape shape={mark.shape} />}
          {mark.name === null ? null : <Name mark={mark} spot={mark.name} />}
        </g>
      ))}
      {covered === undefined ? null : (
        <g className={css.covered} transform={`translate(${covered.x} ${covered.y})`}>
          <Name mark={covered} spot={spotOverOthers(covered)} />
        </g>
      )}
    </svg>
  );
});

function Shape({ shape }: { readonly shape: Mark['shape'] }) {
  return (
    <>
      <rect x="-11" y="-14" width="22" height="24" className={css.target} />
      {shape === 'leaf' || shape === 'holder' ? (
        <path d={LEAF} className={css.leaf} data-holds={shape === 'holder'} />
      ) : (
        <circle r={shape === 'root' ? 5.5 : 4} className={shape === 'open' ? css.open : css.dot} />
      )}
    </>
  );
}

function FlowerShape({ head: { flower, part } }: { readonly head: Head }) {
  const { rays, tips, height } = flower;
  return (
    <g data-tone={part.tone}>
      <rect x={-height} y={-height - 4} width={2 * height} height={height + 12} className={css.target} />
      <path d={rays} className={css.ray} />
      {tips.map(({ x, y, isBusy, turn }) =>
        part.isOfClients ? (
          <path
            key={`${x} ${y}`}
            d={LEAF}
            className={css.smallLeaf}
            transform={`translate(${x} ${y}) rotate(${turn}) scale(.55)`}
          />
        ) : (
          <circle
            key={`${x} ${y}`}
            cx={x}
            cy={y}
            r={isBusy ? 2.6 : 2}
            className={css.tip}
            data-busy={isBusy}
          />
        ),
      )}
      {part.tone === 'plain' ? null : <path d="M17 2l6.500 11h-13zm0 4v3.500m0 2v.1" className={css.sign} />}
    </g>
  );
}

function Name({ mark, spot }: { readonly mark: Mark | Head; readonly spot: NameSpot }) {
  const [x, y] = [spot.x - mark.x, spot.y - mark.y];
  if (spot.side === 'rising')
    return (
      <text className={css.name} transform={`translate(${x} ${y}) rotate(${-RISE})`}>
        {mark.text}
      </text>
    );
  if ('flower' in mark)
    return (
      <g data-tone={mark.part.tone}>
        <text className={css.name} x={x} y={y - LINE + MIDDLE} textAnchor="middle">
          {mark.text}
        </text>
        <text className={css.sub} x={x} y={y + MIDDLE} textAnchor="middle">
          {mark.part.sub}
        </text>
      </g>
    );
  return (
    <text className={css.name} x={x} y={y + MIDDLE} textAnchor={spot.side === 'left' ? 'end' : 'start'}>
      {mark.text}
    </text>
  );
}

function spotOverOthers(mark: Mark | Head): NameSpot {
  if ('flower' in mark) return { side: 'centre', x: mark.x, y: mark.y - mark.flower.height - 9 };
  return { side: 'rising', x: mark.x + 5, y: mark.y - 18 };
}
