import type { UseQueryResult } from '@tanstack/react-query';
import type { EnsembleList } from '@vivarium/contract';
import { Unplug } from 'lucide-react';
import { LIST_MS } from '../../shared/api/ensembles.ts';
import { faultOf } from '../../shared/http/fault.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useNowMs } from '../../shared/stores/clock.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import banner from '../../shared/ui/notes/banner.module.css';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { useListTexts } from './en.ts';

/** Banner for a failed refresh: says when the list was last updated and when the next retry is. */
export function ServerLost({ query }: { readonly query: UseQueryResult<EnsembleList> }) {
  const tList = useListTexts();
  const t = useTranslate();
  const nowMs = useNowMs();
  const { error, dataUpdatedAt, errorUpdatedAt, refetch } = query;
  const fault = faultOf(error);
  if (fault.code !== 'UNREACHABLE' || dataUpdatedAt === 0)
    return (
      <div className={banner.banner}>
        <FaultNote fault={fault} />
      </div>
    );
  const s = Math.max(0, Math.ceil((errorUpdatedAt + LIST_MS - nowMs) / 1_000));
  return (
    <div className={banner.banner}>
      <div role="alert" className={banner.line}>
        <Unplug size={16} />
        <strong>{tList('lost', { time: formatTime(dataUpdatedAt) })}</strong>
        <span>{tList('retry', { s })}</span>
        <Button onClick={() => void refetch()}>{t('link.retry')}</Button>
      </div>
    </div>
  );
}
