import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { Plug, TriangleAlert } from 'lucide-react';
import { type Translate, useTranslate } from '../../../shared/i18n/language.ts';
import { Pane } from '../../../shared/ui/pane.tsx';
import { here } from '../../../shared/wire/address.ts';
import css from './attention.module.css';
import { type AttentionTranslate, useAttentionTexts } from './en.ts';

const conn = { conn: here } as const;

/** Shows the user what to do when the ensemble has no quorum or cannot be reached. */
export function OutagePane({ ensemble }: { readonly ensemble: EnsembleView }) {
  const at = useAttentionTexts();
  const t = useTranslate();
  const { verdict } = ensemble.standing;
  if (verdict.kind !== 'noQuorum' && verdict.kind !== 'unreachable') return null;
  const clients = Math.max(0, ...ensemble.members.map(({ sessions }) => sessions ?? 0));
  return (
    <Pane title={at('todo')} className={css.pane}>
      <ul className={css.list}>
        <li data-tone="bad">
          <TriangleAlert size={15} strokeWidth={1.6} aria-hidden="true" />
          {verdict.kind === 'noQuorum' && verdict.silent.length > 0 ? (
            <>
              <strong>{at('outage.start', { names: oneOf(verdict.silent, at, t) })}</strong>
              <p>{enough(verdict, at)}</p>
            </>
          ) : (
            <strong>{at('outage.none')}</strong>
          )}
          <Link to="/c/$conn/ensemble" params={conn}>
            {at('outage.next')}
          </Link>
        </li>
        {clients === 0 ? null : (
          <li>
            <Plug size={15} strokeWidth={1.6} aria-hidden="true" />
            <strong>{at('outage.clients', { n: clients })}</strong>
            <p>{at('outage.clients.text')}</p>
            <Link to="/c/$conn/sessions" params={conn}>
              {at('outage.clients.next')}
            </Link>
          </li>
        )}
      </ul>
    </Pane>
  );
}

/** Joins the names with "or": `zk-1, zk-3 or zk-4`. */
function oneOf(silent: readonly { readonly name: string }[], at: AttentionTranslate, t: Translate): string {
  const names = silent.map(({ name }) => name);
  const last = names.pop() ?? '';
  return names.length === 0 ? last : names.join(t('between.items')) + at('outage.or') + last;
}

function enough(
  {
    answering,
    needed,
    voters,
  }: { readonly answering: number; readonly needed: number; readonly voters: number },
  at: AttentionTranslate,
): string {
  const n = needed - answering;
  return n <= 1 ? at('outage.start.one', { needed, voters }) : at('outage.start.more', { n, needed, voters });
}
