import { Pane } from '../../../shared/ui/pane.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { usePastTreeTexts } from './en.ts';
import css from './past.module.css';

/** Names the backup that is shown, and says whether it is of one moment. */
export function BackupPane({ moment: { backup, zxid } }: { readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  return (
    <Pane title={t('backup')}>
      <div className={css.part}>
        <p className="mono">{backup?.id}</p>
        <p>{t(backup?.isExact === true ? 'backup.exact' : 'backup.inexact', { zxid })}</p>
      </div>
    </Pane>
  );
}
