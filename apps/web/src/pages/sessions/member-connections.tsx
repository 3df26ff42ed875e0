import { useClientColumn } from '../../shared/member/use-client-column.tsx';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useSessionTexts } from './en.ts';

/** Shows how many clients each member reports to the status poll. */
export function MemberConnections() {
  const t = useSessionTexts();
  const nameOf = useMemberName();
  const clients = useClientColumn();
  const members = useStream((state) => state.ensemble?.members);
  return (
    <Pane title={t('members.title')}>
      <Table
        label={t('members.title')}
        rows={members ?? []}
        rowKey={({ id }) => id}
        isHeadUnseen
        columns={[{ head: t('member'), variant: 'mono', fit: 'fill', cell: ({ id }) => nameOf(id) }, clients]}
        end={<span className="label">{t('members.note')}</span>}
      />
    </Pane>
  );
}
