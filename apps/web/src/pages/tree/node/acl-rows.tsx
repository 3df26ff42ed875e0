import { type AclView, isOpenEntry, storedAcl } from '@vivarium/contract';
import { Plus, X } from 'lucide-react';
import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { ALL_PERMS, aclText, hasPassword, PERMS } from '../../../shared/perms.ts';
import { useKeeperRelease } from '../../../shared/stores/keeper.ts';
import { Button, IconButton } from '../../../shared/ui/controls/button.tsx';
import { Checkbox } from '../../../shared/ui/controls/field.tsx';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

const SCHEMES = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'] as const;

/** Example of an id for each scheme. */
const HINTS: Readonly<Record<string, string>> = {
  world: 'anyone',
  auth: '',
  digest: 'user:password',
  ip: '10.0.0.0/8',
  sasl: 'user@REALM',
  x509: 'CN=client',
};

/** Adding an entry must not open a restricted znode by default. */
const NEW_ENTRY: AclView = { scheme: 'digest', id: '', perms: ALL_PERMS };

export interface AclRowsProps {
  readonly acl: readonly AclView[];
  readonly onChange: (acl: AclView[]) => void;
}

/** Edits an ACL in rows: scheme, id, and a checkbox for each permission. */
export function AclRows({ acl, onChange }: AclRowsProps) {
  const t = useNodeTexts();
  const { dropped } = storedAcl(acl, useKeeperRelease());
  const unsupported = dropped.filter((entry) => !isOpenEntry(entry));
  const change = (at: number, next: Partial<AclView>) =>
    onChange(acl.map((entry, index) => (index === at ? { ...entry, ...next } : entry)));
  const rows = useRef<HTMLDivElement>(null);
  const resize = (next: AclView[], toFocus: string): void => {
    flushSync(() => onChange(next));
    [...(rows.current?.querySelectorAll<HTMLElement>(toFocus) ?? [])].at(-1)?.focus();
  };
  return (
    <div ref={rows} className="field" data-testid="acl-rows">
      {acl.map((entry, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: rows are identified by position; two can be equal.
        <div key={position} className={`row ${css.aclRow}`}>
          <select
            aria-label={t('acl.scheme')}
            value={entry.scheme}
            onChange={(event) => {
              const scheme = event.target.value;
              change(position, { scheme, id: scheme === 'world' ? 'anyone' : '' });
            }}
          >
            {[...new Set<string>([...SCHEMES, entry.scheme])].map((scheme) => (
              <option key={scheme}>{scheme}</option>
            ))}
          </select>
          <input
            className="mono"
            aria-label={t('acl.id')}
            value={entry.id}
            placeholder={HINTS[entry.scheme] ?? ''}
            disabled={entry.scheme === 'world' || entry.scheme === 'auth'}
            spellCheck={false}
            autoComplete="off"
            onChange={(event) => change(position, { id: event.target.value })}
          />
          <span className="row">
            {PERMS.map(({ bit, key }) => (
              <Checkbox
                key={bit}
                className="check"
                checked={(entry.perms & bit) !== 0}
                onCheck={() => change(position, { perms: entry.perms ^ bit })}
              >
                {t(key)}
              </Checkbox>
            ))}
          </span>
          <IconButton
            icon={X}
            label={t('acl.remove')}
            variant="quiet"
            onClick={() =>
              resize(
                acl.filter((_, index) => index !== position),
                'button',
              )
            }
          />
        </div>
      ))}
      <div>
        <Button onClick={() => resize([...acl, NEW_ENTRY], 'select, input.mono:enabled')}>
          <Plus size={14} />
          {t('acl.add')}
        </Button>
      </div>
      {dropped.some(isOpenEntry) ? <p className="caution">{t('acl.keeperOpen')}</p> : null}
      {unsupported.length === 0 ? null : (
        <p className="caution">{t('acl.keeper', { dropped: aclText(unsupported) })}</p>
      )}
      {acl.some(({ scheme }) => scheme === 'ip') ? <p className="caution">{t('acl.ip')}</p> : null}
      {acl.some(hasPassword) ? <p className="soft">{t('acl.hashed')}</p> : null}
      {acl.some(({ scheme }) => scheme === 'auth') ? <p className="soft">{t('acl.auth')}</p> : null}
    </div>
  );
}
