import { useNavigate, useSearch } from '@tanstack/react-router';
import type { CopyView, FilesVerdict } from '@vivarium/contract';
import { ChevronDown, ChevronRight, History, ListTree } from 'lucide-react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { buttonClass, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useSize } from '../../shared/ui/layout/use-size.ts';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import type { FilesSearch } from '../../shared/url/page-search.ts';
import { CopyLink } from './copy-link.tsx';
import { useFilesTexts } from './en.ts';
import { FileList } from './file-list.tsx';
import { type Axis, AxisDrawing, LaneDrawing } from './lane-drawing.tsx';
import { damageRange, newestEnd, scaleOf, ticksOf, wholeRange } from './lane-layout.ts';
import css from './lanes.module.css';

/** Draws the files of all copies along one axis of zxids. */
export function LanesPane({ verdict }: { readonly verdict: FilesVerdict }) {
  const t = useFilesTexts();
  const { zoom, list } = useSearch({ from: '/c/$conn/files', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/files' });
  const go = (next: FilesSearch) =>
    void navigate({ search: (current) => ({ ...current, ...next }), replace: true });
  const [box, { width }] = useSize<HTMLDivElement>({ width: 240, height: 0 });
  const { copies, newest, agree, marks } = verdict;
  const isOne = copies.length === 1;
  const near = damageRange(copies);
  const x = scaleOf((zoom && near) ?? wholeRange(copies) ?? { from: 0, to: 0 }, width);
  const axis: Axis = { x, width, ticks: ticksOf(marks, x, width), end: isOne ? null : newestEnd(verdict) };
  const caption =
    agree === false
      ? t('disagree')
      : !isOne && newest !== null && t('newest', { name: escapeInvisible(newest) });
  const toolbar = (
    <>
      <Legend hasOthers={!isOne} />
      {near === null ? null : (
        <SegmentedControl
          label={t('zoom')}
          value={zoom ?? 'all'}
          options={(['all', 'damage'] as const).map((value) => ({ value, text: t(`zoom.${value}`) }))}
          onChoose={(next) => go({ zoom: next === 'all' ? undefined : next })}
        />
      )}
    </>
  );
  return (
    <Pane title={t('lanes')} caption={caption} end={toolbar} className={css.pane}>
      <div className={`${css.lane} ${css.axis}`}>
        <span className="label">{t('axis')}</span>
        <div ref={box} className={css.drawing}>
          <AxisDrawing {...axis} />
        </div>
        <span className={`label ${css.acts}`}>{t('openIn')}</span>
      </div>
      {copies.map((copy) => (
        <Lane
          key={copy.name}
          copy={copy}
          axis={axis}
          isListed={list === copy.name}
          onList={() => go({ list: list === copy.name ? undefined : copy.name })}
        />
      ))}
    </Pane>
  );
}

function Legend({ hasOthers }: { readonly hasOthers: boolean }) {
  const t = useFilesTexts();
  return (
    <div className="label row" aria-hidden="true">
      <span className="row">
        <svg width="13" height="14" aria-hidden="true">
          <path className={css.snapshot} d="M6 1l6 6-6 6-6-6z" />
        </svg>
        {t('legend.snapshot')}
      </span>
      <span className="row">
        <svg width="18" height="14" className={css.log} aria-hidden="true">
          <rect x="0.5" y="1.5" width="17" height="11" />
        </svg>
        {t('legend.log')}
      </span>
      {hasOthers ? (
        <span className="row">
          <svg width="18" height="14" aria-hidden="true">
            <rect className={css.missing} x="0.5" y="1.5" width="17" height="11" />
          </svg>
          {t('legend.missing')}
        </span>
      ) : null}
    </div>
  );
}

const LEVELS = { intact: 'ok', lossy: 'soon', broken: 'now' } as const;

interface LaneProps {
  readonly copy: CopyView;
  readonly axis: Axis;
  readonly isListed: boolean;
  readonly onList: () => void;
}

function Lane({ copy, axis, isListed, onList }: LaneProps) {
  const t = useFilesTexts();
  const tCommon = useTranslate();
  const local = useLocalText();
  const { name, state, last, files } = copy;
  const Chevron = isListed ? ChevronDown : ChevronRight;
  return (
    <section className={css.lane} aria-label={escapeInvisible(name)} data-state={state} data-testid="copy">
      <div className={`row ${css.about}`}>
        <h3>{escapeInvisible(name)}</h3>
        <strong>
          <StatusIcon level={LEVELS[state]} />
          {local(copy.label)}
        </strong>
        <p className="label">
          {last === null ? t('unreadable') : t('last')} <span className="mono">{last?.zxid}</span>
        </p>
        <button type="button" aria-expanded={isListed} disabled={files.length === 0} onClick={onList}>
          {t('files', { n: files.length })}
          <Chevron size={13} />
        </button>
      </div>
      <div className={css.drawing}>
        <LaneDrawing copy={copy} axis={axis} />
      </div>
      <div className={css.acts}>
        {last === null ? null : (
          <CopyLink copy={name} page="tree" className={buttonClass()}>
            <ListTree size={13} />
            {tCommon('nav.tree')}
          </CopyLink>
        )}
        {files.some(({ kind }) => kind === 'log') ? (
          <CopyLink copy={name} page="activity" className={buttonClass()}>
            <History size={13} />
            {tCommon('nav.activity')}
          </CopyLink>
        ) : null}
      </div>
      {isListed ? <FileList copy={copy} /> : null}
    </section>
  );
}
