import type { NodeView } from '@vivarium/contract';
import { Lock } from 'lucide-react';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { visible } from '../../../shared/path.ts';
import { lettersOf, PERMS } from '../../../shared/perms.ts';
import plain from '../../../shared/ui/plain-table.module.css';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

export function AclTable({ node }: { readonly node: Pick<NodeView, 'acl' | 'aclFault'> }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  if (node.aclFault !== null) {
    return (
      <p className={css.notice}>
        <Lock size={14} strokeWidth={1.75} aria-hidden="true" /> {nt('acl.hidden', { code: node.aclFault })}
      </p>
    );
  }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <section className={css.list} tabIndex={0} aria-label={nt('node.acl')}>
      <table className={`${plain.table} ${css.table}`}>
        <thead>
          <tr className="label">
            <th scope="col">{nt('acl.scheme')}</th>
            <th scope="col">{nt('acl.id')}</th>
            <th scope="col">{nt('acl.perms')}</th>
            <th scope="col" className={css.right}>
              {nt('stat.raw')}
            </th>
          </tr>
        </thead>
        <tbody>
          {node.acl.map((entry) => (
            <tr key={`${entry.scheme}:${entry.id}:${entry.perms}`}>
              <td className="mono">{visible(entry.scheme)}</td>
              <td className="mono">{visible(entry.id)}</td>
              <td>
                {PERMS.filter((perm) => (entry.perms & perm.bit) !== 0)
                  .map((perm) => nt(perm.key))
                  .join(t('between.items')) || '—'}
              </td>
              <td className={`mono ${css.right}`} data-testid="acl-perms">
                {lettersOf(entry.perms)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={css.notice}>{nt('acl.note')}</p>
    </section>
  );
}
