import type { GroupFacts } from '@vivarium/contract';
import { formatTime } from '../../shared/i18n/format.ts';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import type { RecipeTranslate } from './en.ts';
import { memberName } from './member-name.ts';
import css from './parts.module.css';
import { type Presence, type PresenceStrip, presenceStrip } from './presence.ts';
import type { RecipeViewProps } from './recipe-view-props.ts';
import { SessionLink } from './session-link.tsx';
import { valueText } from './value-text.ts';

/** Longer names, such as Dubbo's URLs, are cut to the table's width. */
const NAME_CHARS_MAX = 48;

/** Shows the members of a group, and who joined and left. */
export function GroupPanel({ facts, moment, hosts, tRecipe }: RecipeViewProps<GroupFacts>) {
  const strip = presenceStrip(facts, moment.nowMs);
  return (
    <>
      <p className="note">
        {facts.total === 0 ? tRecipe('group.nobody') : tRecipe('group.members', { n: facts.total })}
      </p>
      {strip.rows.length === 0 ? null : <Strip strip={strip} tRecipe={tRecipe} />}
      {facts.members.length === 0 ? null : (
        <Table
          label={tRecipe('group.member')}
          rows={facts.members}
          rowKey={({ id }) => id}
          columns={[
            {
              head: tRecipe('group.member'),
              value: ({ id }) => memberName(id).full,
              variant: 'mono',
              ...(facts.members.some(({ id }) => id.length > NAME_CHARS_MAX) && { fit: 'fill' as const }),
              cell: ({ id, path }) => (
                <ZnodeLink path={path} title={path}>
                  {memberName(id).full}
                </ZnodeLink>
              ),
            },
            {
              head: tRecipe('group.since'),
              value: ({ sinceMs }) => sinceMs,
              cell: ({ sinceMs }) => formatTime(sinceMs),
              variant: 'mono',
            },
            {
              head: tRecipe('group.session'),
              value: ({ session }) => session,
              cell: ({ session }) => <SessionLink session={session} hosts={hosts} tRecipe={tRecipe} />,
            },
            { head: tRecipe('group.data'), value: (member) => valueText(member, tRecipe), fit: 'fill' },
          ]}
        />
      )}
      {facts.total > facts.members.length ? (
        <p className="note">{tRecipe('more', { n: facts.total - facts.members.length })}</p>
      ) : null}
      <h3 className={`label ${css.heading}`}>{tRecipe('group.moves')}</h3>
      <Table
        label={tRecipe('group.moves')}
        rows={facts.moves.toReversed()}
        rowKey={({ atMs, id, what }) => `${atMs} ${id} ${what}`}
        empty={tRecipe('group.noMoves')}
        columns={[
          { head: tRecipe('column.time'), cell: ({ atMs }) => formatTime(atMs), variant: 'mono' },
          {
            head: tRecipe('group.member'),
            value: ({ id }) => memberName(id).short,
            title: ({ id }) => memberName(id).full,
            variant: 'mono',
          },
          { head: tRecipe('column.change'), value: ({ what }) => tRecipe(`group.${what}`), fit: 'fill' },
        ]}
      />
    </>
  );
}

function Strip({ strip, tRecipe }: { readonly strip: PresenceStrip; readonly tRecipe: RecipeTranslate }) {
  return (
    <div className={css.presence}>
      <h3 className="label">{tRecipe('group.presence')}</h3>
      <ul>
        {strip.rows.map((row) => (
          <li key={row.id} className={css.lane}>
            <span className={`mono cut ${row.isHere ? '' : 'faint'}`} title={memberName(row.id).full}>
              {memberName(row.id).short}
            </span>
            <Bands row={row} strip={strip} tRecipe={tRecipe} />
          </li>
        ))}
      </ul>
      <div className={`label ${css.axis}`}>
        <span>{formatTime(strip.fromMs)}</span>
        <span>{tRecipe('now')}</span>
      </div>
    </div>
  );
}

function Bands({ row, strip, tRecipe }: { row: Presence; strip: PresenceStrip; tRecipe: RecipeTranslate }) {
  const spanMs = strip.toMs - strip.fromMs;
  const percent = (ms: number) => (100 * ms) / spanMs;
  const bands = row.stays.map((stay) => {
    const from = stay.isBeginSeen ? formatTime(stay.fromMs) : tRecipe('group.begin');
    return `${from} – ${stay.isHere ? tRecipe('now') : formatTime(stay.toMs)}`;
  });
  const label = tRecipe('group.band', { id: memberName(row.id).short, bands: bands.join(', ') });
  return (
    <svg className={css.bands} role="img" aria-label={label} preserveAspectRatio="none" viewBox="0 0 100 12">
      <title>{label}</title>
      <path d="M0 6H100" className={css.track} />
      {row.stays.map((stay) => (
        <rect
          key={stay.fromMs}
          x={percent(stay.fromMs - strip.fromMs)}
          y={2}
          width={Math.max(0.6, percent(stay.toMs - stay.fromMs))}
          height={8}
          className={css.stay}
          data-here={stay.isHere}
        />
      ))}
    </svg>
  );
}
