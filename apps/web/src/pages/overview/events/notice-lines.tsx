import type { NoticeFacts } from '@vivarium/contract';
import { DAY_MS } from '@vivarium/timeline';
import {
  Crown,
  EyeOff,
  type LucideIcon,
  Moon,
  Pencil,
  Plug,
  Settings2,
  Trash2,
  TriangleAlert,
  Unplug,
  UsersRound,
} from 'lucide-react';
import { memo } from 'react';
import { useActionTexts } from '../../../shared/actions/en.ts';
import { formatMonthDay, formatStamp, formatTime } from '../../../shared/i18n/format.ts';
import { useExplain, useTranslate } from '../../../shared/i18n/language.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { useShorten } from '../../../shared/stores/member-names.ts';
import { Glyph } from '../../../shared/ui/glyph.tsx';
import { useTableTexts } from '../../../shared/ui/table/en.ts';
import { Table } from '../../../shared/ui/table/table.tsx';
import { ZnodeLink } from '../../../shared/ui/znode-link.tsx';
import { useEventTexts } from './en.ts';
import css from './events.module.css';
import { foldNotices, type NoticeLine } from './fold-notices.ts';
import { noneSentence, noticeSentence, shortened } from './notice-sentence.ts';
import { useNotices } from './use-notices.ts';

const ICONS: Readonly<Record<Exclude<NoticeFacts['what'], 'elected'>, LucideIcon>> = {
  quorumLost: TriangleAlert,
  treeLost: TriangleAlert,
  suspended: Moon,
  unobserved: EyeOff,
  memberDown: Unplug,
  memberBack: Plug,
  roleTaken: Crown,
  joined: UsersRound,
  left: UsersRound,
  configured: Settings2,
  subtreeDeleted: Trash2,
  written: Pencil,
  controlled: Pencil,
};

/** Lists the important events of the last week. Routine writes never displace them from the list. */
export function NoticeLines() {
  const et = useEventTexts();
  const known = useNotices();
  const tt = useTableTexts();
  return (
    <Table<NoticeLine>
      label={et('list')}
      isHeadUnseen
      rows={known === null ? undefined : foldNotices(known.notices)}
      rowKey={({ notice }) => notice.id}
      loading={et('waiting')}
      empty={noneSentence(known?.watchedFromMs ?? 0, Date.now(), et)}
      columns={[
        {
          head: tt('time'),
          look: 'mono',
          className: css.time,
          title: ({ notice }) => formatStamp(notice.atMs),
          cell: ({ notice: { atMs } }) =>
            Date.now() - atMs < DAY_MS ? formatTime(atMs) : formatMonthDay(atMs),
        },
        { head: tt('event'), fit: 'wrap', cell: (line) => <Line {...line} /> },
      ]}
    />
  );
}

const Line = memo(function Line({ notice, burst }: NoticeLine) {
  const et = useEventTexts();
  const shorten = useShorten();
  const t = useTranslate();
  const actions = useActionTexts();
  const explain = useExplain();
  const { atMs, firstAtMs, count, facts } = notice;
  const [text, detail] =
    burst === null
      ? noticeSentence(facts, et, t, explain, actions).map((part) => ('path' in facts ? part : shorten(part)))
      : [et('configured.many', { n: burst.size }), shortened(burst.path)];
  const often =
    count === 1 || burst !== null ? '' : et('times', { n: count, span: spanText(atMs - firstAtMs, et) });
  const what = facts.what === 'memberDown' && facts.isUnobserved ? 'unobserved' : facts.what;
  const Icon = what === 'elected' ? null : ICONS[what];
  const path = burst?.path ?? ('path' in facts ? facts.path : null);
  const title = 'name' in facts ? `${path}\n${facts.name}` : (path ?? '');
  return (
    <div className={css.line} data-what={what}>
      {Icon === null ? (
        <Glyph kind="leader" size={14} />
      ) : (
        <Icon size={14} strokeWidth={1.6} aria-hidden="true" />
      )}
      <span>
        {path === null ? (
          text
        ) : (
          <ZnodeLink path={path} title={title}>
            {text}
          </ZnodeLink>
        )}
        {detail === '' && often === '' ? null : (
          <small>{[detail, often].filter((each) => each !== '').join(' · ')}</small>
        )}
      </span>
    </div>
  );
});
