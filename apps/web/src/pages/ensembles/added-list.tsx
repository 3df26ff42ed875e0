import { useQueryClient } from '@tanstack/react-query';
import type { EnsembleCard, Fault } from '@vivarium/contract';
import { useState } from 'react';
import { StateIcon } from '../../shared/ensembles/state-icon.tsx';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { Button } from '../../shared/ui/button.tsx';
import { Dialog, dialogCss } from '../../shared/ui/dialog.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { pageAddress } from '../../shared/wire/address.ts';
import { post } from '../../shared/wire/call.ts';
import { faultOf } from '../../shared/wire/fault.ts';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';

/** Lists the ensembles that were added through the dashboard, each with a button that removes it. */
export function AddedList({ ensembles }: { readonly ensembles: readonly EnsembleCard[] }) {
  const at = useAddTexts();
  const queries = useQueryClient();
  const [leaving, setLeaving] = useState<EnsembleCard | null>(null);
  const [fault, setFault] = useState<Fault | null>(null);
  if (ensembles.length === 0) return null;
  const remove = async ({ name }: EnsembleCard) => {
    try {
      await post('/api/server/ensembles/remove', { name });
      setLeaving(null);
      await queries.invalidateQueries({ queryKey: ['ensembles'] });
    } catch (error) {
      setFault(faultOf(error));
    }
  };
  return (
    <Pane title={at('list')} className={css.pane}>
      <ul className={css.added}>
        {ensembles.map((card) => (
          <li key={card.name}>
            <StateIcon state={card.state} />
            <a href={pageAddress(`/c/${encodeURIComponent(card.name)}`)}>{card.title}</a>
            {card.tag === null ? null : <Tag tag={card.tag} />}
            <Button aria-label={at('removeIt', { name: card.title })} onClick={() => setLeaving(card)}>
              {at('remove')}
            </Button>
          </li>
        ))}
      </ul>
      {leaving === null ? null : (
        <Dialog title={at('removeIt', { name: leaving.title })} onClose={() => setLeaving(null)}>
          <p className={dialogCss.note}>{at('removeNote')}</p>
          {fault === null ? null : <FaultNote fault={fault} />}
          <div className={dialogCss.actions}>
            <Button onClick={() => setLeaving(null)}>{at('keep')}</Button>
            <Button look="danger" onClick={() => void remove(leaving)}>
              {at('remove')}
            </Button>
          </div>
        </Dialog>
      )}
    </Pane>
  );
}
