import type { FileProblem } from '@vivarium/contract';
import { FileWarning } from 'lucide-react';
import { useState } from 'react';
import { lastingStorage } from '../../shared/browser-storage.ts';
import { formatStamp } from '../../shared/i18n/format.ts';
import { useLive } from '../../shared/stores/live.ts';
import banner from '../../shared/ui/banner.module.css';
import { Button } from '../../shared/ui/button.tsx';
import { useFileProblemTexts } from './en.ts';
import css from './file-problems.module.css';

const STORED = 'vivarium.dismissed-files';
const DISMISSED_MAX = 500;

const keyOf = ({ file, atMs }: FileProblem): string => `${atMs} ${file}`;

/** Banner that lists the stored files which could not be read whole, until the user dismisses them in this browser. */
export function FileProblems() {
  const t = useFileProblemTexts();
  const [dismissed, setDismissed] = useState(readDismissed);
  const problems = useLive((now) => now.fileProblems).filter((each) => !dismissed.includes(keyOf(each)));
  if (problems.length === 0) return null;
  const dismiss = (): void => {
    const keys = [...dismissed, ...problems.map(keyOf)].slice(-DISMISSED_MAX);
    setDismissed(keys);
    lastingStorage.set(STORED, keys.join('\n'));
  };
  return (
    <section className={banner.banner} aria-labelledby="file-problems" data-testid="file-problems">
      <div className={banner.line}>
        <FileWarning size={16} />
        <strong id="file-problems" role="alert" className={css.title}>
          {t('title', { n: problems.length })}
        </strong>
        <Button onClick={dismiss}>{t('dismiss')}</Button>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
        <ul className={css.list} tabIndex={0}>
          {problems.map(({ file, store, problem, atMs }) => (
            <li key={file}>
              <span className="mono">{file}</span>{' '}
              {t('found', { is: t(`is.${problem}`), time: formatStamp(atMs) })}
              <br />
              {t('advice', {
                lost: t(`lost.${store}`),
                fix: t(problem === 'newer' || problem === 'unreadable' ? `fix.${problem}` : `fix.${store}`),
              })}
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}

function readDismissed(): readonly string[] {
  return lastingStorage.get(STORED)?.split('\n') ?? [];
}
