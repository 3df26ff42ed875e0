import type { EnsembleView } from '@vivarium/contract';
import { effectOf } from '../../shared/control/effect.ts';
import { useControlTexts } from '../../shared/control/en.ts';
import { useControl } from '../../shared/control/use-control.ts';
import { can } from '../../shared/stores/capabilities.ts';
import { Button } from '../../shared/ui/button.tsx';

/** Asks for confirmation, then kills the leader. */
export function KillLeader({ ensemble }: { readonly ensemble: EnsembleView }) {
  const ct = useControlTexts();
  const { act, block } = useControl(ensemble);
  const { standing } = ensemble;
  if (!can(ensemble, 'controls') || standing.verdict.kind !== 'led') return null;
  const control = { action: 'kill', member: standing.verdict.leader } as const;
  return (
    <Button
      look="danger"
      block={block}
      title={effectOf(ensemble, [control], ct).text}
      onClick={() => act(control)}
    >
      {ct('killLeader')}
    </Button>
  );
}
