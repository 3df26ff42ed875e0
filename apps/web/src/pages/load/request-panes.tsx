import { Link } from '@tanstack/react-router';
import { hostOf, type LoadView } from '@vivarium/contract';
import { BlindList } from '../../shared/four-letter/blind-list.tsx';
import { useIsWithheld } from '../../shared/four-letter/use-blocked.ts';
import { count } from '../../shared/i18n/plural.ts';
import { readable, visible } from '../../shared/path.ts';
import { useLive } from '../../shared/stores/live.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import type { Column } from '../../shared/ui/table/table.tsx';
import { here } from '../../shared/wire/address.ts';
import { type ClientSelection, useClientColumn, useClientName } from './client-label.tsx';
import { rateColumns } from './columns.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';
import { NoRanking, Ranking } from './ranking.tsx';
import { type ClientRow, formatRate, formatShare } from './rates.ts';

export interface RequestPaneProps extends ClientSelection {
  readonly view: LoadView;
  /** Heading of the columns with curves. */
  readonly period: string;
}

type RowOf<Name extends 'hosts' | 'paths'> = NonNullable<LoadView[Name]>['rows'][number];

const DETAIL = { look: 'mono', className: css.detail, hideBelow: 620 } as const;

/** Returns the members that did not answer a command, whether that is all of them, and whether they block it. */
function useBlind({ blind: all }: LoadView, word: 'cons' | 'mntr') {
  const members = useLive((now) => now.ensemble?.members);
  const nameOf = useMemberName();
  const isWithheld = useIsWithheld()(all, word);
  const blind = all.filter((each) => each.word === word);
  const asked = members?.filter(({ isPolled }) => isPolled !== false) ?? [];
  return { blind, nameOf, isWithheld, isAll: blind.length > 0 && blind.length >= asked.length };
}

export function ClientsPane({ view, period, chosen, onChoose }: RequestPaneProps) {
  const lt = useLoadTexts();
  const nameOfClient = useClientName();
  const { blind, nameOf, isAll, isWithheld } = useBlind(view, 'cons');
  const { clients } = view;
  const client = useClientColumn();
  if (clients === null && isWithheld) return null;
  if (clients === null)
    return (
      <NoRanking name="clients" text={lt(isAll ? 'clients.needs' : 'measuring')}>
        <BlindList blind={blind} isBrief />
      </NoRanking>
    );
  const rate = rateColumns<ClientRow>(({ requests }) => requests, clients.requests);
  const { own } = clients;
  const unmeasured = clients.unmeasured === 0 ? '' : lt('clients.unmeasured', { n: clients.unmeasured });
  return (
    <Ranking
      name="clients"
      caption={lt('clients.caption', { n: clients.count }) + unmeasured}
      ranking={clients}
      own={
        own?.sessions
          ? lt('clients.own', { rate: formatRate(own.requests.perSecond), n: own.sessions })
          : undefined
      }
      none={lt('clients.none')}
      keyOf={({ alias, member }) => `${alias} ${member}`}
      isMarked={({ alias }) => alias === chosen?.alias}
      onOpen={({ alias }) => onChoose(alias)}
      columns={[
        client,
        { ...DETAIL, head: lt('host'), value: ({ address }) => hostOf(address ?? '') },
        { ...DETAIL, head: lt('member'), value: ({ member }) => nameOf(member) },
        rate.curve(period),
        rate.figure(lt('requests')),
        rate.share(lt('share')),
      ]}
      action={
        chosen && (
          <Link
            to="/c/$conn/sessions"
            params={{ conn: here }}
            search={{ id: chosen.alias }}
            className={css.action}
          >
            {lt('clients.open', { name: nameOfClient(chosen) })}
          </Link>
        )
      }
    >
      <BlindList blind={blind} isBrief />
    </Ranking>
  );
}

export function HostsPane({ view, period, chosen }: RequestPaneProps) {
  const lt = useLoadTexts();
  const { isAll } = useBlind(view, 'cons');
  const { hosts, clients } = view;
  if (hosts === null) return isAll ? null : <NoRanking name="hosts" text={lt('measuring')} />;
  const rate = rateColumns<RowOf<'hosts'>>(({ requests }) => requests, hosts.requests);
  return (
    <Ranking
      name="hosts"
      caption={lt('hosts.caption', { n: hosts.count })}
      ranking={hosts}
      none={lt('clients.none')}
      keyOf={({ host }) => host}
      isMarked={({ host }) => host === hostOf(chosen?.address ?? '')}
      columns={[
        codeColumn<RowOf<'hosts'>>(lt('host'), ({ host }) => host),
        {
          head: lt('clients'),
          look: 'number',
          value: (row) => row.clients,
          cell: (row) => count(row.clients),
          foot: (shown) => count(shown.reduce((left, row) => left - row.clients, clients?.count ?? 0)),
        },
        rate.curve(period),
        rate.figure(lt('requests')),
        rate.share(lt('share')),
      ]}
    />
  );
}

export function PathsPane({ view, period }: RequestPaneProps) {
  const lt = useLoadTexts();
  const { blind, nameOf, isAll, isWithheld } = useBlind(view, 'mntr');
  const { paths, withoutPaths } = view;
  const old =
    withoutPaths.length === 0 ? null : lt('paths.old', { members: withoutPaths.map(nameOf).join(', ') });
  if (paths === null && isWithheld) return null;
  if (paths === null)
    return (
      <NoRanking name="paths" text={old ?? lt(isAll ? 'paths.needs' : 'measuring')}>
        <BlindList blind={blind} isBrief />
      </NoRanking>
    );
  const reads = rateColumns<RowOf<'paths'>>((row) => row.reads, paths.reads);
  const writes = rateColumns<RowOf<'paths'>>((row) => row.writes, paths.writes);
  const [most] = paths.rows.toSorted((a, b) => b.reads.perSecond - a.reads.perSecond);
  const share = formatShare(most?.reads.perSecond ?? 0, paths.reads.perSecond);
  return (
    <Ranking
      name="paths"
      caption={
        most && most.reads.perSecond > 0 ? lt('paths.caption', { share, path: visible(most.path) }) : null
      }
      ranking={paths}
      own={
        paths.ownReads?.perSecond
          ? lt('paths.own', { rate: formatRate(paths.ownReads.perSecond) })
          : undefined
      }
      none={lt('paths.none')}
      keyOf={({ path }) => path}
      columns={[
        codeColumn<RowOf<'paths'>>(lt('path'), ({ path }) => readable(path)),
        reads.curve(period),
        reads.figure(lt('reads')),
        writes.curve(period),
        writes.figure(lt('writes')),
      ]}
    >
      <BlindList blind={blind} isBrief />
      {old === null ? null : <p className="note">{old}</p>}
    </Ranking>
  );
}

/** Returns a column of paths or host names. If one is cut, the tooltip has all of it. */
function codeColumn<Row>(head: string, textOf: (row: Row) => string): Column<Row> {
  return { head, value: textOf, title: textOf, look: 'mono', fit: 'fill', className: css.text };
}
