import { useTranslate } from '../../shared/i18n/language.ts';
import { UnobservedNote } from '../../shared/member/unobserved-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Scroller } from '../../shared/ui/scroller.tsx';
import table from '../../shared/ui/table.module.css';
import { useMembersTexts } from './en.ts';
import type { MemberStates } from './member-states.ts';
import css from './members.module.css';
import { votersOf } from './plan.ts';

const COLUMNS = ['id', 'state', 'role', 'server', 'version'] as const;

/** Table of the configured members with their role, version and state. Also says how many voters may fail now. */
export function MembersTable({ configuration, views, inSync, leader, isLeaderUnseen, margin }: MemberStates) {
  const t = useTranslate();
  const mt = useMembersTexts();
  const { servers } = configuration;
  const voters = votersOf(servers);
  const stateOf = (id: number) => {
    if (!views.has(id)) return 'unseen';
    if (id === leader) return 'leads';
    if (isLeaderUnseen && views.get(id)?.state === 'up' && !inSync.has(id)) return 'mayLead';
    return inSync.has(id) ? 'inSync' : 'notInSync';
  };
  return (
    <Pane title={t('nav.members')} caption={mt('many', { n: servers.length })}>
      {margin === null ? null : (
        <p className={css.margin} data-testid="members-margin">
          {mt('now', { n: margin, voters: voters.length })}
        </p>
      )}
      <Scroller className={table.scroll} aria-label={mt('many', { n: servers.length })}>
        <table className={table.table}>
          <thead>
            <tr>
              {COLUMNS.map((each) => (
                <th key={each} scope="col">
                  {mt(each)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {servers.map(({ id, at, isVoter }) => {
              const [host, ports] = at.split(/(?=:\d+:\d+$)/);
              return (
                <tr key={id} data-testid={`member-${id}`} data-state={stateOf(id)}>
                  <th scope="row">{id}</th>
                  <td>{mt(stateOf(id))}</td>
                  <td>{mt(isVoter ? 'voter' : 'observer')}</td>
                  <td className={`mono ${table.wrap} ${css.server}`}>
                    {host}
                    <wbr />
                    {ports}
                  </td>
                  <td className="mono">{views.get(id)?.version?.replace(/,.*$/, '') ?? '—'}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </Scroller>
      <UnobservedNote />
    </Pane>
  );
}
