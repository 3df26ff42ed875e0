import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { PastChanges } from '@vivarium/contract';
import { pastChangesQuery } from '../../../shared/api/past.ts';
import { useLanguage } from '../../../shared/i18n/language.ts';
import { lineageOf, visible } from '../../../shared/path.ts';
import { live } from '../../../shared/stores/live.ts';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import { type ActivitySearch, searchOfTime } from '../../../shared/url/activity-search.ts';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { here } from '../../../shared/wire/address.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import { momentText } from './compare-menu.tsx';
import { type PastTreeTranslate, usePastTreeTexts } from './en.ts';
import css from './past.module.css';

const SIGN = { removed: '−', changed: '~', added: '+', same: '' } as const;
const LISTED = 30;

export interface SincePaneProps {
  readonly moment: PastMoment;
  /** Point in time up to which changes are listed; null for the present. */
  readonly later: PastMoment | null;
}

/** Lists the changes since `moment` in the top-level subtree that contains the selected znode. */
export function SincePane({ moment, later }: SincePaneProps) {
  const t = usePastTreeTexts();
  const language = useLanguage();
  const { path } = usePlace();
  const top = lineageOf(path)[1] ?? '/';
  const { atMs } = moment;
  const activity: ActivitySearch = {
    ...(top === '/' ? {} : { path: top }),
    ...(atMs === null ? {} : searchOfTime(atMs, later?.atMs ?? Date.now() + live.get().skewMs)),
  };
  const { data, error } = useQuery(pastChangesQuery(moment.at, later?.at ?? null, top));
  return (
    <Pane
      title={later === null ? t('since.title') : t('since.until', { time: momentText(later, language) })}
      caption={t('since.in', { path: visible(top) })}
      className={css.since}
    >
      {data === undefined && error !== null ? <FaultNote fault={faultOf(error)} /> : null}
      {data === undefined ? null : <Changes changes={data} top={top} activity={activity} t={t} />}
    </Pane>
  );
}

interface ChangesProps {
  readonly changes: PastChanges;
  readonly top: string;
  /** Filters for the Activity page: the same subtree and time. */
  readonly activity: ActivitySearch;
  readonly t: PastTreeTranslate;
}

function Changes({ changes, top, activity, t }: ChangesProps) {
  const { list, isCut } = changes;
  if (list.length === 0) return <p className={css.soft}>{t('since.nothing')}</p>;
  const shown = list.slice(0, LISTED);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <ol className={css.list} tabIndex={0} aria-label={t('since.title')}>
        {shown.map(({ path, what, nodes }) => (
          <li key={path} data-what={what}>
            <b aria-hidden="true">{SIGN[what]}</b>
            <Link to="/c/$conn/tree" params={{ conn: here }} search={{ path }} className="mono" title={path}>
              {visible(shortenedBy(top, path))}
            </Link>
            <small>{sentence(what, nodes, t)}</small>
          </li>
        ))}
      </ol>
      {list.length > shown.length ? (
        <p className={css.soft}>{t('since.more', { n: list.length - shown.length })}</p>
      ) : null}
      {isCut ? <p className={css.soft}>{t('since.cut')}</p> : null}
      <p className={css.soft}>
        <Link to="/c/$conn/activity" params={{ conn: here }} search={activity}>
          {t('since.activity')}
        </Link>
      </p>
    </>
  );
}

/** Returns `path` relative to `top`, which the pane's caption already shows. */
function shortenedBy(top: string, path: string): string {
  return top !== '/' && path.startsWith(`${top}/`) ? path.slice(top.length + 1) : path;
}

function sentence(what: PastChanges['list'][number]['what'], nodes: number, t: PastTreeTranslate): string {
  if (what === 'changed' || what === 'same') return t('since.changedOne');
  return nodes > 1 ? t(`since.${what}With`, { n: nodes - 1 }) : t(`since.${what}One`);
}
