import type { EnsembleView } from '@vivarium/contract';
import { useConnection } from '../../shared/connection/use-connection.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { SightLink } from '../../shared/ui/sight-link.tsx';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { recordedParts } from './recorded-parts.ts';

/** Says, before the first election, what this connection will record of one. */
export function NextRecord({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const { data } = useConnection();
  if (ensemble.standing.verdict.kind === 'standalone') return <p className="note">{ft('next.standalone')}</p>;
  return (
    <div className={`note ${css.wait}`}>
      <p>
        <strong>{t('failover.none')}</strong> {ft('next')}
      </p>
      <ul>
        {recordedParts(ensemble.members, data?.means ?? []).map((part) => (
          <li key={part}>{ft(`next.${part}`)}</li>
        ))}
      </ul>
      {data?.embedded === false ? <SightLink /> : null}
    </div>
  );
}
