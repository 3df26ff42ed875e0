import type { ReachResult, ReachStep } from '@vivarium/contract';
import { useState } from 'react';
import { reachMutation } from '../../shared/api/connection.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { ReachSteps } from '../../shared/connection/reach-steps.tsx';
import { useEnsembles } from '../../shared/ensembles/use-ensembles.ts';
import { pageAddress } from '../../shared/http/address.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { type StreamState, useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import css from './connections.module.css';
import { ensembleYaml } from './ensemble-yaml.ts';

/** Tests whether ZooKeeper answers at an address. Each host is tested up to the first step that fails. */
export function ReachPane() {
  const t = useConnectionTexts();
  const disabledReason = useRightDisabledReason('connections');
  const canAdd = useEnsembles().data?.canAdd === true;
  const own = useStream(ownServers);
  const place = useStream((state) => state.ensemble?.configuredIn ?? 'flags');
  const [typed, setHosts] = useState<string | null>(null);
  const hosts = typed ?? own;
  // Not the mutation's `data`, because the last result stays visible during the next test.
  const [result, setResult] = useState<ReachResult | null>(null);
  const { submit, isPending, fault } = useSubmit(reachMutation);
  const test = () => void submit(hosts.trim(), { onSuccess: setResult, onError: () => setResult(null) });
  const copy = (reached: ReachResult) => copyText(ensembleYaml(reached), t('copiedYaml'));
  return (
    <Pane title={t('tab.test')}>
      <div className={css.body}>
        <Form className={`fields ${css.form}`} onSubmit={test}>
          <Field
            label={t('hosts')}
            value={hosts}
            placeholder="zk-1.example:2181,zk-2.example:2181"
            onText={setHosts}
          />
          <Button
            type="submit"
            variant="primary"
            disabledReason={disabledReason}
            disabled={isPending || hosts.trim() === ''}
          >
            {t(isPending ? 'testing' : 'test')}
          </Button>
        </Form>
        {disabledReason === null ? null : <p>{disabledReason}</p>}
        <FaultNote fault={fault} />
        <ul className="column" aria-live="polite">
          {result?.hosts.map(({ host, steps }) => (
            <li key={host} data-testid="reach-host">
              <strong className="mono">{host}</strong>
              <ReachSteps host={host} steps={steps} place={place} />
              {steps.every(({ ok }) => ok) && !isOwn(steps) ? (
                <p className="soft">
                  {t(steps.some(({ step }) => step === 'tls') ? 'fineTls' : 'fine')}{' '}
                  {canAdd ? (
                    <a href={pageAddress(`/add?servers=${encodeURIComponent(host)}`)}>{t('connectTo')}</a>
                  ) : null}
                </p>
              ) : null}
            </li>
          ))}
        </ul>
        {result?.hosts.every(({ steps }) => steps.every(({ ok }) => ok) && !isOwn(steps)) === true ? (
          <div>
            <Button onClick={() => void copy(result)}>{t('copyYaml')}</Button>
          </div>
        ) : null}
      </div>
    </Pane>
  );
}

/** Returns the comma-separated addresses of the current ensemble's members; empty if the members are embedded. */
function ownServers({ ensemble }: StreamState): string {
  if (ensemble === null || ensemble.embedded) return '';
  return ensemble.members.flatMap(({ address, isPolled }) => (isPolled === false ? [] : [address])).join(',');
}

/** Whether the tested server is a member of the current ensemble. Only tests of members have a login step. */
const isOwn = (steps: readonly ReachStep[]): boolean => steps.some(({ step }) => step === 'login');
