import { Link } from '@tanstack/react-router';
import type { HealthView } from '@vivarium/contract';
import { withoutOutageGaps } from '../../shared/health/unchecked-groups.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { VISIBILITY_HASH } from '../../shared/ui/links/visibility-link.tsx';
import { useHealthTexts } from './en.ts';
import { useHeadline } from './health-heading.tsx';

/** Says how many checks could not run, unless the heading does. Settings has the reasons. */
export function UncheckedLink({ checks }: { readonly checks: HealthView }) {
  const headline = useHeadline(checks);
  const t = useHealthTexts();
  const n = withoutOutageGaps(checks.unchecked).filter(({ isPending }) => !isPending).length;
  if (n === 0) return null;
  const sentence = t('heading.unchecked', { n });
  return (
    <p className="row soft">
      {headline.includes(sentence) ? null : sentence}
      <Link to="/c/$conn/connections" params={{ conn: currentEnsemble }} hash={VISIBILITY_HASH}>
        {t('unchecked.link')}
      </Link>
    </p>
  );
}
