import type { StandingView } from '@vivarium/contract';
import { useState } from 'react';
import { clientPortsMutation } from '../../shared/api/connection.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { EditConnectionLink } from '../../shared/connection/edit-link.tsx';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';

const PORTS_MAX = 16;

/** Names the addresses of the connect string that are no members. */
export function SpareAddresses({ standing: { spareAddresses } }: { readonly standing: StandingView }) {
  const t = useEnsembleTexts();
  const explain = useExplainReason();
  if (spareAddresses === undefined) return null;
  return (
    <div className={`fields soft ${css.connection}`} data-testid="spare-addresses">
      <ul>
        {spareAddresses.map(({ address, kind, reason }) => (
          <li key={address} title={reason && explain(reason)}>
            {t(`spare.${kind}`, { address })}
          </li>
        ))}
      </ul>
      <EditConnectionLink />
    </div>
  );
}

/** Asks for the client ports of members that share a host, because their server lines do not have them. */
export function ClientPortsForm({ host }: { readonly host: string }) {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const disabledReason = useRightDisabledReason('connections');
  const [text, setText] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  const { submit, isPending, fault } = useSubmit(clientPortsMutation);
  const search = (): void => {
    const ports = portsIn(text);
    setProblem(ports === null ? tEnsemble('ports.invalid', { n: PORTS_MAX }) : null);
    if (ports === null) return;
    void submit(ports, {
      onSuccess: (found) => {
        const rest = ports.filter((port) => !found.ports.includes(port));
        setText(rest.join(', '));
        if (rest.length > 0) setProblem(tEnsemble('ports.none', { ports: rest.join(t('between.items')) }));
      },
    });
  };
  return (
    <form
      className={`fields soft ${css.connection}`}
      data-testid="client-ports"
      onSubmit={(event) => {
        event.preventDefault();
        search();
      }}
    >
      <Field
        label={tEnsemble('ports.label', { host })}
        placeholder="2182, 2183"
        value={text}
        onText={setText}
      />
      <Button
        type="submit"
        disabled={isPending || disabledReason !== null}
        title={disabledReason ?? undefined}
      >
        {tEnsemble('ports.find')}
      </Button>
      {problem === null ? null : <p role="alert">{problem}</p>}
      <FaultNote fault={fault} />
    </form>
  );
}

/** Reads ports, or addresses with ports, also with Chinese punctuation. Returns null if anything else is there. */
function portsIn(text: string): number[] | null {
  const parts = text
    .normalize('NFKC')
    .split(/[\s,;、]+/)
    .filter(Boolean);
  const ports = [...new Set(parts.map((part) => Number(/(?:^|:)(\d+)$/.exec(part)?.[1])))];
  const isValid =
    ports.length > 0 && ports.length <= PORTS_MAX && ports.every((port) => port >= 1 && port <= 65_535);
  return isValid ? ports : null;
}
