import { useLocation } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { Panes } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { useApplicationsTexts } from './en.ts';

/** Stands in for an application until it has been read, or says why it cannot be read. */
export function ApplicationLoading({ error }: { readonly error: Error | null }) {
  const t = useApplicationsTexts();
  return (
    <>
      <Heading>{t(error === null ? 'reading' : 'unreadable')}</Heading>
      <Panes>
        <ErrorNote error={error} />
      </Panes>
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
      <Heading>{title}</Heading>
      <Panes>
        <p className="soft">{isPartial ? why + t('between.sentences') + tApplications('partial') : why}</p>
      </Panes>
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
