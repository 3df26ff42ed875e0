import type { EnsembleCard, EnsembleList } from '@vivarium/contract';
import { formatRoughDuration } from '../../shared/ensembles/card-sentence.ts';
import { useEnsemblesTexts } from '../../shared/ensembles/en.ts';
import { needsAttention, worstFirst } from '../../shared/ensembles/use-ensembles.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { useListTexts } from './en.ts';

/** A card is also `well` while its first checks run, or while the finding of a silent member is muted. */
const hasNoProblem = ({ state, health, members }: EnsembleCard): boolean =>
  state === 'well' && health?.state === 'healthy' && members.every(({ isDown }) => isDown === false);

/** An ensemble is not known to be healthy if many of its checks cannot run. */
const isHealthy = (card: EnsembleCard): boolean => hasNoProblem(card) && card.health?.isPartial !== true;

/** Page heading with the most severe problem of any ensemble, and that problem's duration. Ignores the filters. */
export function ListHeading({
  list,
  nowMs,
}: {
  readonly list: EnsembleList | undefined;
  readonly nowMs: number;
}) {
  const t = useListTexts();
  const tCommon = useTranslate();
  const tEnsembles = useEnsemblesTexts();
  const cards: readonly EnsembleCard[] = list?.ensembles ?? [];
  const bad = worstFirst(cards).filter(needsAttention);
  const [worst] = bad;
  const healthy = cards.filter(isHealthy).length;
  const calm =
    list === undefined
      ? t('head.reading')
      : cards.length === 0
        ? tCommon('nav.ensembles')
        : healthy < cards.length
          ? t('head.unconfirmed')
          : t('head.well', { n: cards.length });
  const starting = cards.filter(({ startup }) => startup === 'starting').length;
  const headline = (): string => {
    if (worst?.startup === 'failed') return t('head.failed', { name: worst.title });
    if (worst !== undefined && worst.state !== 'well') return t(`head.${worst.state}`, { name: worst.title });
    return starting > 0 ? t('head.starting', { n: starting, all: cards.length }) : calm;
  };
  const what = headline();
  usePageTitle(what);
  return (
    <Heading>
      <span data-testid="worst" data-state={worst?.state ?? 'well'} data-level={worst?.health?.state}>
        {what}
        {worst === undefined
          ? null
          : worst.sinceMs === null || worst.state === 'soon'
            ? t('head.end')
            : t('head.for', { time: formatRoughDuration(nowMs - worst.sinceMs, tEnsembles, true) })}
        {bad.length > 1 ? t('head.more', { n: bad.length - 1 }) : null}
      </span>
    </Heading>
  );
}
