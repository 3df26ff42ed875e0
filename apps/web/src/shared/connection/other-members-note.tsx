import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { ensemblesQuery } from '../api/ensembles.ts';
import { pageAddress } from '../http/address.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { Form } from '../ui/controls/form.tsx';
import css from '../ui/notes/banner.module.css';
import { useSharedTexts } from './shared-note.tsx';
import { useCurrentSavedConnection } from './use-saved.ts';

/** Note on every page while the only known address does not serve. It hands the other members to the Connect form. */
export function OtherMembersNote() {
  const t = useSharedTexts();
  const name = useStream(({ ensemble }) => ensemble?.members[0]?.address ?? '');
  const label = useStream(({ ensemble }) => ensemble?.label ?? '');
  const canAdd = useQuery(ensemblesQuery).data?.canAdd === true;
  const saved = useCurrentSavedConnection();
  const [others, setOthers] = useState('');
  const openForm = (): void => {
    const given = saved?.connect ?? (label.startsWith(`${name}/`) ? label : name);
    const query = new URLSearchParams({
      servers: withServers(given, others),
      ...(saved && { edit: saved.name }),
    });
    location.assign(pageAddress(`/add?${query}`));
  };
  return (
    <div className={`${css.banner} ${css.line}`} data-testid="other-members">
      <strong role="alert">{t('others.title')}</strong>
      <span>{t('others.why', { name })}</span>
      {canAdd ? (
        <Form className={css.form} onSubmit={openForm}>
          <input
            className="mono"
            aria-label={t('others.field')}
            placeholder="host2:2181,host3:2181"
            spellCheck={false}
            autoComplete="off"
            value={others}
            onChange={({ target }) => setOthers(target.value)}
          />
          <Button type="submit" disabled={others.trim() === ''}>
            {t('others.add')}
          </Button>
        </Form>
      ) : null}
    </div>
  );
}

/** Adds typed servers to a connect string, before its chroot. */
export function withServers(connect: string, typed: string): string {
  const [hosts = '', ...chroot] = connect.split('/');
  const added = typed.split(/[\s,;，；、]+/).map((each) => each.replace(/\/.*/, ''));
  return [[...new Set([hosts, ...added])].filter(Boolean).join(), ...chroot].join('/');
}
