import { useLocation } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import css from './applications.module.css';
import { useApplicationsTexts } from './en.ts';

/** Stands in for an application until it has been read, or says why it cannot be read. */
export function ApplicationLoading({ error }: { readonly error: Error | null }) {
  const t = useApplicationsTexts();
  return (
    <>
      <div className="heading">
        <h1 className="soft">{t(error === null ? 'reading' : 'unreadable')}</h1>
      </div>
      <div className={css.instead}>
        <ErrorNote error={error} />
      </div>
    </>
  );
}

interface AbsentProps {
  readonly title: string;
  readonly why: string;
  /** Whether the search for applications has stopped at its limit. */
  readonly isPartial: boolean;
}

/** Says that the application of an address was not found. */
export function ApplicationNotFound({ title, why, isPartial }: AbsentProps) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  return (
    <>
      <div className="heading">
        <h1>
          <strong>{title}</strong>
        </h1>
      </div>
      <p className={`soft ${css.instead}`}>
        {isPartial ? why + t('between.sentences') + tApplications('partial') : why}
      </p>
    </>
  );
}

/** Renders a redirect, unless the user has already chosen another page, which is still loading. */
export function GuardedRedirect({ from, children }: { readonly from: string; readonly children: ReactNode }) {
  const isHere = useLocation({ select: ({ pathname }) => pathname.replace(/\/$/, '').endsWith(`/${from}`) });
  return (
    <>
      <ApplicationLoading error={null} />
      {isHere ? children : null}
    </>
  );
}
