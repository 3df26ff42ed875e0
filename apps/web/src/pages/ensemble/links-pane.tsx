import type { EnsembleView } from '@vivarium/contract';
import { isCut } from '@vivarium/timeline';
import { Link2, Unlink2 } from 'lucide-react';
import { useControlTexts } from '../../shared/control/en.ts';
import { useControl } from '../../shared/control/use-control.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { nameOfMember, pairsOf } from '../../shared/member/appearance.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';

/** Has a button for each network link between embedded members, which cuts or heals it. */
export function LinksPane({ ensemble }: { readonly ensemble: EnsembleView }) {
  const { act, fault } = useControl(ensemble);
  const t = useTranslate();
  const tControl = useControlTexts();
  const { members, standing } = ensemble;
  const killed = members.filter(({ thread }) => thread === 'killed').map(({ id }) => id);
  return (
    <Pane title={t('links.summary', { n: standing.cuts.length })} caption={tControl('link.hint')}>
      <div className="note row">
        {pairsOf(members.map(({ id }) => id)).map(({ a, b }) => {
          const cut = isCut(standing.cuts, a, b);
          const names = { a: nameOfMember(ensemble, a), b: nameOfMember(ensemble, b) };
          const isDown = killed.includes(a) || killed.includes(b);
          const state = cut ? 'link.cut' : isDown ? 'link.down' : 'link.connected';
          const label = t(cut ? 'links.heal' : 'links.cut', names);
          return (
            <Button
              key={`${a}-${b}`}
              variant={cut ? 'danger' : 'plain'}
              aria-label={`${label} ${tControl(state)}`}
              title={label}
              onClick={() => act({ action: cut ? 'heal' : 'cut', a, b })}
            >
              {cut || isDown ? <Unlink2 size={14} /> : <Link2 size={14} />}
              {`${names.a} – ${names.b} `}
              <span className="label">{tControl(state)}</span>
            </Button>
          );
        })}
      </div>
      <FaultNote fault={fault} />
    </Pane>
  );
}
