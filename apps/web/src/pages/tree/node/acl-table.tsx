import type { NodeView } from '@vivarium/contract';
import { Lock } from 'lucide-react';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { lettersOf, PERMS } from '../../../shared/perms.ts';
import { Table } from '../../../shared/ui/table/table.tsx';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

export function AclTable({ node }: { readonly node: Pick<NodeView, 'acl' | 'aclFault'> }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  if (node.aclFault !== null) {
    return (
      <p className={css.notice}>
        <Lock size={14} /> {tNode('acl.hidden', { code: node.aclFault })}
      </p>
    );
  }
  return (
    <Table
      label={tNode('tab.acl')}
      rows={node.acl}
      end={tNode('acl.note')}
      columns={[
        { head: tNode('acl.scheme'), cell: ({ scheme }) => escapeInvisible(scheme), variant: 'mono' },
        { head: tNode('acl.id'), cell: ({ id }) => escapeInvisible(id), variant: 'mono', fit: 'wrap' },
        {
          head: tNode('acl.perms'),
          fit: 'wrap',
          cell: ({ perms }) =>
            PERMS.filter(({ bit }) => (perms & bit) !== 0)
              .map(({ key }) => tNode(key))
              .join(t('between.items')) || '—',
        },
        {
          head: tNode('stat.raw'),
          cell: ({ perms }) => <span data-testid="acl-perms">{lettersOf(perms)}</span>,
          variant: 'number',
        },
      ]}
    />
  );
}
