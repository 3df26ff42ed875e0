import { useNavigate } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { currentEnsemble } from '../http/address.ts';
import { hasCapability } from '../stores/capabilities.ts';
import { Button } from '../ui/controls/button.tsx';
import { effectOf } from './effect.ts';
import { useControlTexts } from './en.ts';
import { useControl } from './use-control.ts';

/** Opens the live page Failover, asks for confirmation there, and kills the leader. */
export function KillLeader({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useControlTexts();
  const { act, disabledReason } = useControl(ensemble);
  const navigate = useNavigate();
  const { standing } = ensemble;
  if (!hasCapability(ensemble, 'controls') || ensemble.members.length < 2) return null;
  // A disabled button would lose the focus during the election that it has just caused.
  if (standing.verdict.kind !== 'led') return <Button aria-disabled>{t('killLeader')}</Button>;
  const control = { action: 'kill', member: standing.verdict.leader } as const;
  return (
    <Button
      variant="danger"
      disabledReason={disabledReason}
      title={effectOf(ensemble, [control], t).text}
      onClick={() => {
        act(control);
        void navigate({ to: '/c/$conn/failover', params: { conn: currentEnsemble } });
      }}
    >
      {t('killLeader')}
    </Button>
  );
}
