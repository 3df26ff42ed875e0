import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useId } from 'react';
import { isLoginPending, kubeChoicesQuery } from '../../shared/api/ensembles.ts';
import { LoginPrompt } from '../../shared/connection/login-prompt.tsx';
import { TunnelProblem } from '../../shared/connection/problem-note.tsx';
import { faultOf } from '../../shared/http/fault.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Select } from '../../shared/ui/controls/field.tsx';
import { useDebounced } from '../../shared/ui/loading/use-debounced.ts';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';
import type { ConnectionFields } from './connection-fields.ts';
import { type FormState, Line } from './option-groups.tsx';

const PAUSE_MS = 400;

/** Asks kubectl what it can connect to. `chosen` has the defaults in place of the fields that are empty. */
export function useKubeChoices(fields: ConnectionFields) {
  const queries = useQueryClient();
  const enabled = fields.route === 'kube';
  // The contexts come first and alone, because the current one may not answer.
  const config = useQuery({ ...kubeChoicesQuery({ context: '', namespace: '' }), enabled });
  const context = fields.kubeContext || (config.data?.context ?? '');
  const typed = fields.kubeNamespace.trim();
  const namespace = useDebounced(typed, PAUSE_MS);
  const listing = useQuery({ ...kubeChoicesQuery({ context, namespace }), enabled });
  // The list of namespaces stays while one is typed.
  const initial = useQuery({ ...kubeChoicesQuery({ context, namespace: '' }), enabled: false });
  const isCurrent = !listing.isFetching || isLoginPending(listing.data?.failure ?? undefined);
  const workloads = namespace === typed && isCurrent ? listing.data : undefined;
  const [only = '', ...others] = workloads?.names ?? [];
  return {
    contexts: [...new Set([...(config.data?.contexts ?? []), context])],
    namespaces: (listing.data ?? initial.data)?.namespaces ?? [],
    found: workloads,
    error: listing.error,
    refresh: () => void listing.refetch(),
    reload: () =>
      void queries.prefetchQuery({ ...kubeChoicesQuery({ context, namespace }, true), staleTime: 0 }),
    chosen: {
      kubeContext: context,
      kubeNamespace: typed || (workloads?.namespace ?? ''),
      kubeName: fields.kubeName.trim() || (others.length === 0 ? only : ''),
    },
  };
}

interface KubeFieldsProps {
  readonly form: FormState;
  readonly choices: ReturnType<typeof useKubeChoices>;
}

export function KubeFields({ form, choices }: KubeFieldsProps) {
  const t = useAddTexts();
  const list = useId();
  const { contexts, namespaces, chosen, error } = choices;
  return (
    <>
      <div className={css.pair}>
        <Select
          label={t('field.kubeContext')}
          value={chosen.kubeContext}
          onChoose={(kubeContext) => form.change({ kubeContext })}
        >
          {contexts.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </Select>
        <Line
          form={form}
          field="kubeNamespace"
          list={list}
          maxLength={253}
          placeholder={chosen.kubeNamespace}
        />
        <Line form={form} field="kubeName" placeholder={chosen.kubeName} />
      </div>
      <datalist id={list}>
        {namespaces.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <div aria-live="polite" className={`row ${css.found}`} data-testid="kube-found">
        {error === null ? (
          <DiscoveryStatus form={form} choices={choices} />
        ) : (
          <FaultNote fault={faultOf(error)} />
        )}
      </div>
      <LoginPrompt />
    </>
  );
}

function DiscoveryStatus({ form, choices: { found, reload } }: KubeFieldsProps) {
  const t = useAddTexts();
  if (found === undefined) return <span className="soft">{t('kube.asking')}</span>;
  const { names, namespace, failure } = found;
  if (failure !== null && names.length === 0)
    return (
      <>
        <TunnelProblem reason={failure} />
        {isLoginPending(failure) ? null : <Button onClick={reload}>{t('kube.retry')}</Button>}
      </>
    );
  return (
    <>
      <span className="soft">{t(names.length === 0 ? 'kube.none' : 'kube.found', { namespace })}</span>
      {names.map((kubeName) => (
        <Button key={kubeName} onClick={() => form.change({ kubeName })}>
          {kubeName}
        </Button>
      ))}
    </>
  );
}
