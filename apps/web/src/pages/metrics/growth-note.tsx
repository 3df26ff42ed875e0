import { useQuery } from '@tanstack/react-query';
import { growthQuery } from '../../shared/api/metrics.ts';
import { changeOf, type Values } from '../../shared/charts/charts.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { PathLink } from '../../shared/ui/links/links.tsx';
import { useMetricsTexts } from './en.ts';

/** Names the subtree that grows fastest, or else says how the number of znodes changed in the displayed range. */
export function GrowthNote({ counts, stepMs }: { readonly counts: Values; readonly stepMs: number }) {
  const t = useMetricsTexts();
  const subtree = useQuery(growthQuery).data?.subtrees?.[0];
  const perDay = Math.round(subtree?.nodesPerDay ?? 0);
  if (subtree !== undefined && perDay > 0)
    return (
      <>
        <PathLink path={subtree.path} /> {t('growth.subtree', { n: perDay })}
      </>
    );
  const change = changeOf(counts);
  if (change === null || change.by === 0) return null;
  const span = spanText(change.steps * stepMs, t);
  return t(change.by > 0 ? 'growth.grew' : 'growth.shrank', { n: Math.abs(change.by), span });
}
