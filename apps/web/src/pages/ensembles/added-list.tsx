import type { EnsembleCard } from '@vivarium/contract';
import { useState } from 'react';
import { removeEnsembleMutation } from '../../shared/api/ensembles.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { StateIcon } from '../../shared/ensembles/state-icon.tsx';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { Button } from '../../shared/ui/button.tsx';
import { Dialog, dialogCss } from '../../shared/ui/dialog.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { pageAddress } from '../../shared/wire/address.ts';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';

/** Lists the ensembles that were added through the dashboard, each with a button that removes it. */
export function AddedList({ ensembles }: { readonly ensembles: readonly EnsembleCard[] }) {
  const at = useAddTexts();
  const [leaving, setLeaving] = useState<EnsembleCard | null>(null);
  const { submit, fault } = useSubmit(removeEnsembleMutation);
  if (ensembles.length === 0) return null;
  const remove = ({ name }: EnsembleCard) => submit(name, { onSuccess: () => setLeaving(null) });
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
