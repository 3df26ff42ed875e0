import { Link } from '@tanstack/react-router';
import { isReadOnlyJob, type JobItem, type JobView } from '@vivarium/contract';
import { useState } from 'react';
import { formatBytes, formatCount } from '../i18n/format.ts';
import { type Language, type Translate, useLanguage, useTranslate } from '../i18n/language.ts';
import { visible } from '../path.ts';
import { useTransferTexts } from '../transfer/en.ts';
import { useSize } from '../ui/use-size.ts';
import { rowWindow, WRAPPED_ROWS_MAX } from '../ui/window.ts';
import { here } from '../wire/address.ts';
import { type TranslateJob, useJobTexts } from './en.ts';
import { countName, whatName } from './job-words.ts';
import css from './jobs.module.css';
import { isChangedItem } from './outcome.ts';
import { changeText, reasonText } from './reason-text.ts';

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
  // The reasons why a job left znodes are sentences, which a narrow list would cut off.
  const wraps = !isReadOnlyJob(job.kind) && job.items <= WRAPPED_ROWS_MAX;
  const shown = wraps
    ? { from: 0, to: items.length, offsetPx: 0 }
    : rowWindow(items.length, ROW_PX, scrollPx, viewPx);
  return (
    <>
      <ul
        ref={list}
        className={css.items}
        aria-label={t('items.label')}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
        tabIndex={0}
        data-testid="job-items"
        data-wraps={wraps}
        onScroll={(event) => setScrollPx(event.currentTarget.scrollTop)}
      >
        {/* React sets this style by script, which the Content-Security-Policy allows. */}
        <li aria-hidden="true" style={{ height: shown.offsetPx }} />
        {items.slice(shown.from, shown.to).map((item) => (
          // The path alone is not a unique key: one path can have several results.
          <Item
            key={`${item.what} ${item.path} ${item.detail}`}
            item={item}
            mark={mark}
            isChanged={isChangedItem(job, item)}
          />
        ))}
        <li aria-hidden="true" style={{ height: Math.max(0, (items.length - shown.to) * ROW_PX) }} />
      </ul>
      {job.itemsFound > job.items ? (
        <p className={css.none}>{t('items.cut', { shown: job.items, all: job.itemsFound })}</p>
      ) : null}
    </>
  );
}

interface ItemProps {
  readonly item: JobItem;
  readonly mark: string;
  /** Whether the job left the znode alone because somebody had changed it. */
  readonly isChanged: boolean;
}

function Item({ item, mark, isChanged }: ItemProps) {
  const t = useJobTexts();
  const tt = useTranslate();
  const language = useLanguage();
  const { path, detail } = item;
  const what = isChanged ? 'changedSince' : item.what;
  const transfer = useTransferTexts();
  const told = isChanged ? changeText(detail, t) : detail === null ? null : reasonText(item, t, transfer);
  // If this item reports an unparsable line of an import file, it has no znode path to show.
  const isUnnamed = path === '/' && detail?.startsWith('BAD_UPLOAD') === true;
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
      {detail === null && told === null ? null : (
        <span className={told === null ? `mono ${css.detail}` : css.detail} title={told ?? undefined}>
          {told ?? <Marked text={visible((detail ?? '').replace(/[\r\n\t]+/g, ' '))} mark={mark} />}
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
