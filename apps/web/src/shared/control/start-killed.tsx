import type { EnsembleView } from '@vivarium/contract';
import { hasCapability } from '../stores/capabilities.ts';
import { Button } from '../ui/controls/button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { controlText } from './effect.ts';
import { useControlTexts } from './en.ts';
import { useControl } from './use-control.ts';

/** Offers to start each member that was killed. */
export function StartKilled({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useControlTexts();
  const { act, disabledReason, fault } = useControl(ensemble);
  if (!hasCapability(ensemble, 'controls')) return null;
  const controls = ensemble.members
    .filter(({ thread }) => thread === 'killed')
    .map(({ id }) => ({ action: 'restart', member: id }) as const);
  return (
    <>
      {controls.map((control) => (
        <Button
          key={control.member}
          variant="primary"
          disabledReason={disabledReason}
          onClick={() => act(control)}
        >
          {controlText('act', ensemble, [control], t)}
        </Button>
      ))}
      <FaultNote fault={fault} />
    </>
  );
}
