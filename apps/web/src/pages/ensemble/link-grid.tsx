import type { ControlBody, EnsembleView } from '@vivarium/contract';
import { Link2, Unlink2 } from 'lucide-react';
import { useState } from 'react';
import { effectOf } from '../../shared/control/effect.ts';
import { useControlTexts } from '../../shared/control/en.ts';
import { useControl } from '../../shared/control/use-control.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import type { Pair } from '../../shared/ring/ring-scene.tsx';
import { buttonClass } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';

/**
 * Keyboard-accessible table of the network links between members. Links can be cut only if the members run inside the
 * dashboard's process.
 */
export function LinkGrid({ ensemble }: { readonly ensemble: EnsembleView }) {
  const { act, fault } = useControl(ensemble);
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const tControl = useControlTexts();
  const { members, standing } = ensemble;
  const [aimed, setAimed] = useState<Pair | null>(null);
  const isCut = (pair: Pair) => standing.cuts.some(({ a, b }) => a === pair.a && b === pair.b);
  const controlOf = (pair: Pair): ControlBody => ({ action: isCut(pair) ? 'heal' : 'cut', ...pair });
  return (
    <div className={css.grid}>
      <table>
        <caption className="unseen">{t('links.title')}</caption>
        <thead>
          <tr>
            <td />
            {members.slice(1).map((member) => (
              <th key={member.id} scope="col" className="mono">
                {member.name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.slice(0, -1).map((row, index) => (
            <tr key={row.id}>
              <th scope="row" className="mono">
                {row.name}
              </th>
              {members.slice(1).map((column, position) => {
                const pair = { a: Math.min(row.id, column.id), b: Math.max(row.id, column.id) };
                if (position < index) return <td key={column.id} />;
                const cut = isCut(pair);
                const isStopped = row.thread === 'killed' || column.thread === 'killed';
                const state =
                  !cut && isStopped ? tEnsemble('link.down') : t(cut ? 'links.isCut' : 'links.hears');
                const label = t(cut ? 'links.heal' : 'links.cut', { a: row.name, b: column.name });
                return (
                  <td key={column.id}>
                    <button
                      type="button"
                      className={`${buttonClass()} ${css.linkCell}`}
                      data-cut={cut}
                      aria-label={`${state}: ${label}`}
                      title={label}
                      aria-describedby="link-consequence"
                      onFocus={() => setAimed(pair)}
                      onPointerEnter={() => setAimed(pair)}
                      onClick={() => act(controlOf(pair))}
                    >
                      {cut || isStopped ? (
                        <Unlink2 size={14} aria-hidden="true" />
                      ) : (
                        <Link2 size={14} aria-hidden="true" />
                      )}
                      {state}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p id="link-consequence" className={css.consequence}>
        {aimed === null ? t('links.hint') : effectOf(ensemble, [controlOf(aimed)], tControl).text}
      </p>
      <FaultNote fault={fault} />
    </div>
  );
}
