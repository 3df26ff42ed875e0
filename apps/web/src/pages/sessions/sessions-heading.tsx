import type { SessionPage } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { type SessionTranslate, useSessionTexts } from './en.ts';
import { isOfOwners, isWhole } from './use-sessions.ts';

export interface SessionsHeadingProps {
  /** Null while nothing is known about the sessions. */
  readonly list: SessionPage | null;
  readonly tools?: ReactNode;
}

/** Page heading that counts the sessions in danger, or else all sessions. It never says that no session is in danger. */
export function SessionsHeading({ list, tools }: SessionsHeadingProps) {
  const t = useSessionTexts();
  const between = useTranslate()('between.sentences');
  const sentences = list === null ? [] : sentencesOf(list, t);
  return <PageHeading answer={sentences.length === 0 ? undefined : sentences.join(between)} tools={tools} />;
}

function sentencesOf(list: SessionPage, t: SessionTranslate): string[] {
  const { all: n, late, disconnected = 0, hosts } = list.counts;
  if (list.owners?.state === 'current' && isOfOwners(list)) {
    if (!list.owners.isPartial) return [t('heading.owners', { n })];
    return n === 0 ? [] : [t('heading.ownersAtLeast', { n })];
  }
  // Sessions do not expire while there is no leader.
  if (!list.timeoutsCount) return [];
  const sentences: string[] = [];
  if (disconnected > 0) sentences.push(t('heading.disconnected', { n: disconnected }));
  if (late > disconnected && list.blind.every(({ word }) => word !== 'cons'))
    sentences.push(t('heading.late', { n: late - disconnected }));
  if (sentences.length > 0) return sentences;
  const count = hosts === 0 ? t('caption', { n }) : t('heading.hosts', { n, hosts });
  if (isWhole(list)) return [count];
  return n === 0 ? [] : [t('heading.atLeast', { count })];
}
