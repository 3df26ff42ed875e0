import { Navigate, useSearch } from '@tanstack/react-router';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { useApplicationsTexts } from './en.ts';
import { ApplicationLoading, ApplicationNotFound, GuardedRedirect } from './placeholders.tsx';
import { useSortedApplications } from './use-sorted-applications.ts';

/** Leads from the address `kafka` to the Kafka application at `root`, or else to the one with the most brokers. */
export function KafkaAddress() {
  const t = useApplicationsTexts();
  usePageTitle(useTranslate()('nav.kafka'));
  const search = useSearch({ from: '/c/$conn/kafka', shouldThrow: false });
  const { listed, error, isPartial } = useSortedApplications(true);
  // The address changes before this component is unmounted.
  if (search === undefined) return null;
  if (listed === undefined) return <ApplicationLoading error={error} />;
  const { root, topic, q = topic } = search;
  const [item] = listed
    .filter((each) => each.facts.kind === 'kafka' && each.root === (root ?? each.root))
    .sort((a, b) => (b.facts.brokers ?? 0) - (a.facts.brokers ?? 0));
  if (item !== undefined)
    return (
      <GuardedRedirect from="kafka">
        <Navigate
          to="/c/$conn/applications"
          params={{ conn: currentEnsemble }}
          search={{ app: item.id, q }}
          replace
        />
      </GuardedRedirect>
    );
  const title = root === undefined ? t('kafka.none') : t('kafka.noneAt', { root: escapeInvisible(root) });
  return <ApplicationNotFound title={title} why={t('kafka.why')} isPartial={isPartial} />;
}
