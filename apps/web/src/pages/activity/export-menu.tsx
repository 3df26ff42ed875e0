import { Download, Link2 } from 'lucide-react';
import { useChangesTexts } from '../../shared/activity/feed/audit/en.ts';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { auditQueryOf } from '../../shared/activity/feed/feed-filters.ts';
import { liveRangeOf, rangeOf, serverNowMs } from '../../shared/activity/feed/time-range.ts';
import type { Feed } from '../../shared/activity/feed/use-feed.ts';
import { exportAuditMutation } from '../../shared/api/audit.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useFaultText } from '../../shared/i18n/language.ts';
import { sourceHas } from '../../shared/source.ts';
import { IconButton } from '../../shared/ui/controls/button.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { saveText } from '../../shared/ui/output/save-file.ts';
import { Menu, type MenuItem } from '../../shared/ui/overlays/menu.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { useFeedText } from './use-feed-text.ts';

/** Buttons that copy a link to the feed, and export its entries or the matching audit records. */
export function ExportMenu({
  search,
  feed: { page, rows = [], olderThanMs, hasOlderActions, shortGaps },
}: {
  readonly search: ActivitySearch;
  readonly feed: Feed;
}) {
  const t = useFeedTexts();
  const tChanges = useChangesTexts();
  const faultText = useFaultText();
  const exporting = useSubmit(exportAuditMutation);
  const copyLink = (): void => {
    // Fix a range that follows the present, so that the link shows the same entries later.
    const url = new URL(location.href);
    if (liveRangeOf(search) !== null && liveRangeOf(search) !== 'all') {
      url.searchParams.delete('last');
      url.searchParams.set('from', String(rangeOf(search).fromMs));
      url.searchParams.set('to', String(Math.ceil(serverNowMs())));
    }
    void copyText(url.href, t('copied'));
  };
  const exportAudit = (): void => {
    const { fromMs, toMs } = rangeOf(search);
    void exporting.submit(auditQueryOf({ ...search, from: String(fromMs), to: String(toMs) }), {
      onSuccess: ({ text, n, more }) => {
        saveText('vivarium-audit.jsonl', text, 'application/x-ndjson');
        showToast(tChanges(more ? 'exportedSome' : 'exported', { n }));
      },
      onError: (fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`),
    });
  };
  const textOf = useFeedText();
  const text: MenuItem = {
    id: 'text',
    text: t('export.text'),
    disabled: rows.length === 0,
    run: () =>
      void copyText(
        textOf(rows, olderThanMs !== null || hasOlderActions, shortGaps),
        t('export.copied', { n: rows.length }),
      ),
  };
  const events: MenuItem = {
    id: 'events',
    text: t('export.events'),
    disabled: page === undefined,
    run: () => saveText('vivarium-activity.json', JSON.stringify(page, null, 2), 'application/json'),
  };
  const audit: MenuItem = {
    id: 'audit',
    text: tChanges(exporting.isPending ? 'exporting' : 'export'),
    disabled: exporting.isPending,
    run: exportAudit,
  };
  return (
    <>
      <IconButton icon={Link2} label={t('copyLink')} onClick={copyLink} />
      <Menu
        label={t('export')}
        face={
          <>
            <Download size={14} />
            <span className="unseen-on-phone">{t('export')}</span>
          </>
        }
        items={sourceHas('writes') ? [text, events, audit] : [text, events]}
      />
    </>
  );
}
