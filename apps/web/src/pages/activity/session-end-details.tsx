import type { SessionEndEntry } from '@vivarium/contract';
import { keyOfEntry } from '../../shared/activity/entry-key.ts';
import { entryLine } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import type { FeedTranslate } from '../../shared/activity/feed/en.ts';
import { endedText, useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { mentionsZooKeeper } from '../../shared/activity/mentions-zookeeper.ts';
import { formatCount, formatTimestamp } from '../../shared/i18n/format.ts';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { PathLink } from '../../shared/ui/links/links.tsx';
import { ClientFacts } from './client-facts.tsx';

export function sessionEndTitle(entry: SessionEndEntry, t: FeedTranslate): string {
  const { how, count, isAtLeast } = entry;
  return how === null || (count === undefined && !isAtLeast)
    ? t(`title.${how ?? 'removed'}`)
    : endedText(entry, t);
}

/** The owner of removed ephemeral znodes, the cause as far as it is known, and the effects. */
export function SessionEndDetails({ entry }: { readonly entry: SessionEndEntry }) {
  const texts = useFeedLineTexts();
  const t = texts.feed;
  const { atMs, zxid, client, how, removed, paths, effects, zookeeper, count, endedAfterMs, leaderCount } =
    entry;
  const shown = [...new Set(paths)];
  return (
    <>
      <Facts>
        {endedAfterMs === undefined ? null : (
          <Fact name={t('time.after')}>{formatTimestamp(endedAfterMs)}</Fact>
        )}
        <Fact name={t(endedAfterMs === undefined ? 'time' : 'time.noticed')}>{formatTimestamp(atMs)}</Fact>
        {entry.folder === undefined ? null : (
          <Fact name={t('path')}>
            <PathLink path={entry.folder} />
          </Fact>
        )}
        <ClientFacts client={client} isLast={count !== undefined} />
        {leaderCount === undefined ? null : (
          <Fact name={t('leaderCount')}>{t('ends.atLeast', { text: formatCount(leaderCount) })}</Fact>
        )}
      </Facts>
      {how === 'unknown' || entry.wasSilent ? (
        <>
          <h3>{t('cause')}</h3>
          <p>{t(entry.wasSilent ? 'cause.silent' : 'cause.unknown')}</p>
        </>
      ) : null}
      {removed === 0 ? null : (
        <h3>{t(zxid === null ? 'removed.heading.atLeast' : 'removed.heading', { n: removed })}</h3>
      )}
      <ul>
        {shown.map((path) => (
          <li key={path}>
            <PathLink path={path} />
          </li>
        ))}
        {shown.length > 0 && removed > shown.length ? (
          <li>{t('group.others', { n: removed - shown.length })}</li>
        ) : null}
      </ul>
      {zxid === null && how !== null && removed > 0 ? (
        <p className="soft">{t('removed.perhapsMore')}</p>
      ) : null}
      {effects.length === 0 ? null : <h3>{t('effect')}</h3>}
      {effects.map((effect) => (
        <p key={keyOfEntry(effect)}>
          <EntryText line={entryLine(effect, texts)} />
        </p>
      ))}
      {zookeeper === null || !mentionsZooKeeper({ zookeeper }) ? null : (
        <>
          <h3>{t('zookeeper')}</h3>
          <p>{zookeeper.text[texts.language]}</p>
        </>
      )}
    </>
  );
}
