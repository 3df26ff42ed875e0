import { useTranslate } from '../../shared/i18n/language.ts';
import { UnobservedNote } from '../../shared/member/unobserved-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useMembersTexts } from './en.ts';
import type { MemberStates } from './member-states.ts';
import css from './members.module.css';
import { votersOf } from './plan.ts';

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
      <Table
        label={t('nav.members')}
        rows={servers}
        rowKey={({ id }) => id}
        rowData={({ id }) => ({ 'data-testid': `member-${id}`, 'data-state': stateOf(id) })}
        columns={[
          { head: mt('id'), value: ({ id }) => id },
          { head: mt('state'), value: ({ id }) => mt(stateOf(id)) },
          { head: mt('role'), value: ({ isVoter }) => mt(isVoter ? 'voter' : 'observer') },
          { head: mt('server'), value: ({ at }) => at, look: 'mono' },
          {
            head: mt('version'),
            // Leave out the commit hash and the build date.
            value: ({ id }) => views.get(id)?.version?.replace(/(-+[0-9a-f]{40})?(,.*)?$/, ''),
            look: 'mono',
          },
        ]}
      />
      <UnobservedNote />
    </Pane>
  );
}
