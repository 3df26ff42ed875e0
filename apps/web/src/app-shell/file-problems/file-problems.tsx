import { FileWarning } from 'lucide-react';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { ListBanner } from '../../shared/ui/notes/list-banner.tsx';
import { useFileProblemTexts } from './en.ts';

/** Banner that lists the stored files which could not be read whole. */
export function FileProblems() {
  const t = useFileProblemTexts();
  const items = useStream((state) => state.fileProblems).map(({ file, store, problem, atMs }) => ({
    key: `${atMs} ${file}`,
    content: (
      <>
        <span className="mono">{file}</span>{' '}
        {t('found', { is: t(`is.${problem}`), time: formatTimestamp(atMs) })}
        <br />
        {t('advice', {
          lost: t(`lost.${store}`),
          fix: t(problem === 'newer' || problem === 'unreadable' ? `fix.${problem}` : `fix.${store}`),
        })}
      </>
    ),
  }));
  return (
    <ListBanner
      id="file-problems"
      storedAs="vivarium.dismissed-files"
      icon={FileWarning}
      title={(n) => t('title', { n })}
      dismissText={t('dismiss')}
      items={items}
    />
  );
}
