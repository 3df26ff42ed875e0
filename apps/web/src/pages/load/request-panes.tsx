import { Link } from '@tanstack/react-router';
import { hostOf, type LoadView } from '@vivarium/contract';
import { UnansweredCommands } from '../../shared/four-letter/unanswered-commands.tsx';
import { useIsWithheld } from '../../shared/four-letter/use-blocked-commands.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import { displayPath } from '../../shared/path.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import type { Column } from '../../shared/ui/table/table.tsx';
import { type ClientSelection, useClientColumn, useClientName } from './client-label.tsx';
import { rateColumns } from './columns.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';
import { NoRanking, Ranking } from './ranking.tsx';
import { busiestPath, type ClientRow, dominantClient, formatRate, lastRise } from './rates.ts';

export interface RequestPaneProps extends ClientSelection {
  readonly view: LoadView;
  /** Heading of the columns with curves. */
  readonly period: string;
}

type RowOf<Name extends 'hosts' | 'paths'> = NonNullable<LoadView[Name]>['rows'][number];

const DETAIL = { variant: 'mono', fit: 'wrap', className: css.detail, hideBelow: 620 } as const;

/** Returns the members that did not answer a command, whether that is all of them, and whether they block it. */
function useBlind({ blind: all }: LoadView, word: 'cons' | 'mntr') {
  const members = useStream((state) => state.ensemble?.members);
  const nameOf = useMemberName();
  const isWithheld = useIsWithheld()(all, word);
  const blind = all.filter((each) => each.word === word);
  const queried = members?.filter(({ isPolled }) => isPolled !== false) ?? [];
  return { blind, nameOf, isWithheld, isAll: blind.length > 0 && blind.length >= queried.length };
}

export function ClientsPane({ view, period, chosen, onChoose }: RequestPaneProps) {
  const t = useLoadTexts();
  const nameOfClient = useClientName();
  const { blind, nameOf, isAll, isWithheld } = useBlind(view, 'cons');
  const { clients } = view;
  const client = useClientColumn();
  if (clients === null && isWithheld) return null;
  if (clients === null)
    return (
      <NoRanking name="clients" text={t(isAll ? 'clients.needs' : 'measuring')}>
        <UnansweredCommands blind={blind} isBrief />
      </NoRanking>
    );
  const rate = rateColumns<ClientRow>(({ requests }) => requests, clients.requests);
  const { own } = clients;
  const dominant = dominantClient(clients);
  const rise = dominant && lastRise(dominant.requests, view);
  const unmeasured = clients.unmeasured === 0 ? '' : t('clients.unmeasured', { n: clients.unmeasured });
  return (
    <Ranking
      name="clients"
      caption={t('clients.caption', { n: clients.count }) + unmeasured}
      ranking={clients}
      own={
        own?.sessions
          ? t('clients.own', { rate: formatRate(own.requests.perSecond), n: own.sessions })
          : undefined
      }
      none={t('clients.none')}
      keyOf={({ alias, member }) => `${alias} ${member}`}
      isMarked={({ alias }) => alias === chosen?.alias}
      onOpen={({ alias }) => onChoose(alias)}
      columns={[
        client,
        { ...DETAIL, head: t('member'), value: ({ member }) => nameOf(member) },
        rate.curve(period, t('scale')),
        rate.figure(t('requests')),
        rate.share(t('share')),
      ]}
      action={
        chosen && (
          <Link to="/c/$conn/sessions" params={{ conn: currentEnsemble }} search={{ id: chosen.alias }}>
            {t('clients.open', { name: nameOfClient(chosen) })}
          </Link>
        )
      }
    >
      <UnansweredCommands blind={blind} isBrief />
      {dominant && rise ? (
        <p className="note">
          {t('clients.rose', {
            from: formatRate(rise.from),
            to: formatRate(dominant.requests.perSecond),
            time: formatTime(rise.atMs, 'minutes'),
          })}
        </p>
      ) : null}
    </Ranking>
  );
}

export function HostsPane({ view, period, chosen }: RequestPaneProps) {
  const t = useLoadTexts();
  const { isAll } = useBlind(view, 'cons');
  const { hosts, clients } = view;
  if (hosts === null) return isAll ? null : <NoRanking name="hosts" text={t('measuring')} />;
  const rate = rateColumns<RowOf<'hosts'>>(({ requests }) => requests, hosts.requests);
  return (
    <Ranking
      name="hosts"
      caption={t('hosts.caption', { n: hosts.count })}
      ranking={hosts}
      none={t('clients.none')}
      keyOf={({ host }) => host}
      isMarked={({ host }) => host === hostOf(chosen?.address ?? '')}
      columns={[
        codeColumn<RowOf<'hosts'>>(t('host'), ({ host }) => host),
        {
          head: t('clients'),
          variant: 'number',
          value: (row) => row.clients,
          cell: (row) => formatInteger(row.clients),
          foot: (shown) =>
            formatInteger(shown.reduce((left, row) => left - row.clients, clients?.count ?? 0)),
        },
        rate.curve(period, t('scale')),
        rate.figure(t('requests')),
        rate.share(t('share')),
      ]}
    />
  );
}

export function PathsPane({ view, period }: RequestPaneProps) {
  const t = useLoadTexts();
  const { blind, nameOf, isAll, isWithheld } = useBlind(view, 'mntr');
  const { paths, withoutPaths } = view;
  const old =
    withoutPaths.length === 0 ? null : t('paths.old', { members: withoutPaths.map(nameOf).join(', ') });
  if (paths === null && isWithheld) return null;
  if (paths === null)
    return (
      <NoRanking name="paths" text={old ?? t(isAll ? 'paths.needs' : 'measuring')}>
        <UnansweredCommands blind={blind} isBrief />
      </NoRanking>
    );
  const reads = rateColumns<RowOf<'paths'>>((row) => row.reads, paths.reads);
  const writes = rateColumns<RowOf<'paths'>>((row) => row.writes, paths.writes);
  const busiest = busiestPath(paths);
  return (
    <Ranking
      name="paths"
      caption={busiest && t('paths.caption', busiest)}
      ranking={paths}
      own={
        paths.ownReads?.perSecond ? t('paths.own', { rate: formatRate(paths.ownReads.perSecond) }) : undefined
      }
      none={t('paths.none')}
      keyOf={({ path }) => path}
      columns={[
        codeColumn<RowOf<'paths'>>(t('path'), ({ path }) => displayPath(path)),
        reads.curve(period, t('scale')),
        reads.figure(t('reads')),
        writes.curve(period, t('scale')),
        writes.figure(t('writes')),
      ]}
    >
      <UnansweredCommands blind={blind} isBrief />
      {old === null ? null : <p className="note">{old}</p>}
    </Ranking>
  );
}

/** Returns a column of paths or host names, which wrap instead of being truncated. */
function codeColumn<Row>(head: string, textOf: (row: Row) => string): Column<Row> {
  return { head, value: textOf, variant: 'mono', fit: 'wrap', className: css.text };
}
