import { isOfOwners, isWhole } from '@vivarium/base';
import type { SessionPage } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { PageHeading } from '../../shared/ui/layout/page-heading.tsx';
import { type SessionTranslate, useSessionTexts } from './en.ts';

export interface SessionsHeadingProps {
  /** Null while nothing is known about the sessions. */
  readonly list: SessionPage | null;
  readonly tools?: ReactNode;
}

/** Page heading that counts the sessions in danger, or else all sessions. It never says that no session is in danger. */
export function SessionsHeading({ list, tools }: SessionsHeadingProps) {
  const t = useSessionTexts();
  const between = useTranslate()('between.sentences');
  const dangers = list === null ? [] : listDangers(list, t);
  const total = list === null || dangers.length > 0 ? undefined : describeTotal(list, t);
  const own = total === undefined ? 0 : (list?.counts.own ?? 0);
  return (
    <PageHeading
      name="nav.clients"
      answer={dangers.length > 0 ? dangers.join(between) : total}
      tools={
        <>
          {own === 0 ? null : <span className="label unseen-on-phone">{t('heading.own', { n: own })} ·</span>}
          {tools}
        </>
      }
    />
  );
}

const countsOwners = (list: SessionPage): boolean => list.owners?.state === 'current' && isOfOwners(list);

function listDangers(list: SessionPage, t: SessionTranslate): string[] {
  // Sessions do not expire while there is no leader.
  if (countsOwners(list) || !list.timeoutsCount) return [];
  const { late, disconnected = 0 } = list.counts;
  const sentences: string[] = [];
  if (disconnected > 0) sentences.push(t('heading.disconnected', { n: disconnected }));
  if (late > disconnected && list.blind.every(({ word }) => word !== 'cons'))
    sentences.push(t('heading.late', { n: late - disconnected }));
  return sentences;
}

function describeTotal(list: SessionPage, t: SessionTranslate): string | undefined {
  const { all: n, hosts } = list.counts;
  if (countsOwners(list)) {
    if (!list.owners?.isPartial) return t('heading.owners', { n });
    return n === 0 ? undefined : t('heading.ownersAtLeast', { n });
  }
  if (!list.timeoutsCount) return undefined;
  const count = hosts === 0 ? t('caption', { n }) : t('heading.hosts', { n, hosts });
  if (isWhole(list)) return count;
  return n === 0 ? undefined : t('heading.atLeast', { count });
}
