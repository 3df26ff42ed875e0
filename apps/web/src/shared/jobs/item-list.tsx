import { Link } from '@tanstack/react-router';
import type { JobItem, JobView } from '@vivarium/contract';
import { useState } from 'react';
import { formatBytes, formatCount } from '../i18n/format.ts';
import { type Language, type Translate, useLanguage, useTranslate } from '../i18n/language.ts';
import { visible } from '../path.ts';
import { useTransferTexts } from '../transfer/en.ts';
import { failedLineText } from '../transfer/finding-text.ts';
import { useSize } from '../ui/use-size.ts';
import { rowWindow } from '../ui/window.ts';
import { here } from '../wire/address.ts';
import { type TranslateJob, useJobTexts } from './en.ts';
import { countName, whatName } from './job-words.ts';
import css from './jobs.module.css';

const ROW_PX = 26;

export interface ItemListProps {
  readonly job: JobView;
  readonly items: readonly JobItem[];
  /** The search text, which is highlighted in paths and excerpts. */
  readonly mark?: string;
}

/** Lists the results of a job. Renders only the visible lines. */
export function ItemList({ job, items, mark = '' }: ItemListProps) {
  const t = useJobTexts();
  const [list, { height: viewPx }] = useSize<HTMLUListElement>({ width: 0, height: 300 });
  const [scrollPx, setScrollPx] = useState(0);
  if (job.items === 0 && job.endedAtMs !== null) return <p className={css.none}>{t('items.none')}</p>;
  const shown = rowWindow(items.length, ROW_PX, scrollPx, viewPx);
  return (
    <>
      <ul
        ref={list}
        className={css.items}
        aria-label={t('items.label')}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
        tabIndex={0}
        data-testid="job-items"
        onScroll={(event) => setScrollPx(event.currentTarget.scrollTop)}
      >
        {/* React sets this style by script, which the Content-Security-Policy allows. */}
        <li aria-hidden="true" style={{ height: shown.offsetPx }} />
        {items.slice(shown.from, shown.to).map((item) => (
          // The path alone is not a unique key: one path can have several results.
          <Item key={`${item.what} ${item.path} ${item.detail}`} item={item} mark={mark} />
        ))}
        <li aria-hidden="true" style={{ height: Math.max(0, (items.length - shown.to) * ROW_PX) }} />
      </ul>
      {job.itemsFound > job.items ? (
        <p className={css.none}>{t('items.cut', { shown: job.items, all: job.itemsFound })}</p>
      ) : null}
    </>
  );
}

function Item({ item, mark }: { readonly item: JobItem; readonly mark: string }) {
  const t = useJobTexts();
  const tt = useTranslate();
  const language = useLanguage();
  const { what, path, detail } = item;
  const transfer = useTransferTexts();
  const told =
    detail === 'PARENT'
      ? t('items.parent')
      : detail === 'MASKED' && what !== 'data'
        ? t(what === 'change' ? 'items.notCompared' : 'items.masked')
        : failedLineText(item, transfer);
  // If this item reports an unparsable line of an import file, it has no znode path to show.
  const isUnnamed = told !== null && path === '/';
  return (
    <li className={css.item} data-what={what} data-path={path}>
      <span className={`label ${css.what}`}>{whatName(what, t)}</span>
      {isUnnamed ? null : (
        <Link
          to="/c/$conn/tree"
          params={{ conn: here }}
          search={{ path }}
          className={`mono ${css.path}`}
          title={path}
        >
          <Marked text={visible(path)} mark={what === 'name' ? mark : ''} />
        </Link>
      )}
      {detail === null ? null : (
        <span className={told === null ? `mono ${css.detail}` : css.detail} title={told ?? undefined}>
          {told === null ? <Marked text={visible(detail.replace(/[\r\n\t]+/g, ' '))} mark={mark} /> : told}
        </span>
      )}
      <span className={`mono ${css.size}`}>{sizeText(item, t, tt, language)}</span>
    </li>
  );
}

/** Formats the size of a job's result item: its number of nodes, the size of its data or, for a subtree, both. */
function sizeText(
  { what, bytes, nodes }: JobItem,
  t: TranslateJob,
  tt: Translate,
  language: Language,
): string {
  if (what === 'children' && nodes !== null) return tt('tree.children', { n: nodes });
  const size = bytes === null ? [] : [formatBytes(bytes, tt)];
  if (nodes === null || what === 'node') return size.join('');
  return [`${formatCount(nodes, language)} ${countName('nodes', t, nodes)}`, ...size].join(' · ');
}

function Marked({ text, mark }: { readonly text: string; readonly mark: string }) {
  const at = mark === '' ? -1 : text.toLowerCase().lastIndexOf(mark.toLowerCase());
  if (at < 0) return text;
  return (
    <>
      {text.slice(0, at)}
      <mark>{text.slice(at, at + mark.length)}</mark>
      {text.slice(at + mark.length)}
    </>
  );
}
