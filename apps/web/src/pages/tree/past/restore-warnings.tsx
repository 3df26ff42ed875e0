import { useQuery } from '@tanstack/react-query';
import { restoreWarningsQuery } from '../../../shared/api/past.ts';
import { useLanguage } from '../../../shared/i18n/language.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { progressOf } from '../../../shared/impact/use-impact.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { usePastTreeTexts } from './en.ts';

/** Warns of a backup that is not of one moment, and of each application whose data may not fit its old znodes. */
export function RestoreWarnings({ path, moment }: { readonly path: string; readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  const language = useLanguage();
  const warnings = useQuery(restoreWarningsQuery(moment.at, path));
  return (
    <>
      <ImpactNote check={{ effects: [], ...progressOf([warnings]) }} />
      {warnings.data?.warnings.map(({ kind, root, title, text }) => (
        <p key={kind + root} className="caution" data-testid="restore-warning">
          <strong>{escapeInvisible(title[language])}</strong> {text[language]}
        </p>
      ))}
      {moment.backup?.isExact === false ? (
        <p className="caution">{t('backup.inexact', { zxid: moment.zxid })}</p>
      ) : null}
    </>
  );
}
