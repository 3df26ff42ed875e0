import { useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { Button } from '../../shared/ui/button.tsx';
import type { KafkaSearch } from '../../shared/url/page-search.ts';
import { here } from '../../shared/wire/address.ts';
import type { KafkaTranslate } from './en.ts';
import css from './kafka.module.css';
import { TOPICS_PER_PAGE, type TopicFilter, type TopicPage } from './topic-names.ts';

/** Each filter reads its topics' partitions, so it applies only after this pause in typing, ms. */
const TYPED_MS = 250;

export interface TopicBarProps {
  readonly shown: TopicPage;
  readonly search: KafkaSearch;
  readonly kt: KafkaTranslate;
}

/** Filters the topics by name and pages through them. Both are stored in the URL. */
export function TopicBar({ shown: { page, matching }, search, kt }: TopicBarProps) {
  const navigate = useNavigate();
  /** Text that is typed but not yet in the URL. */
  const [draft, setDraft] = useState<string | null>(null);
  const show = (next: TopicFilter, replace: boolean) =>
    navigate({
      to: '/c/$conn/kafka',
      params: { conn: here },
      search: (now) => ({ ...(now as KafkaSearch), ...next }),
      replace,
    });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only typing restarts the timer.
  useEffect(() => {
    if (draft === null) return;
    const timer = setTimeout(async () => {
      await show({ q: draft || undefined, page: undefined }, true);
      setDraft((now) => (now === draft ? null : now));
    }, TYPED_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  const turn = (to: number) => void show({ page: to > 1 ? String(to) : undefined }, false);
  const last = Math.min(matching, page * TOPICS_PER_PAGE);
  return (
    <div className={css.topicBar}>
      <input
        type="search"
        aria-label={kt('topic.filter')}
        placeholder={kt('topic.filter')}
        spellCheck={false}
        value={draft ?? search.q ?? ''}
        onChange={(event) => setDraft(event.target.value)}
      />
      <span className="label" role="status">
        {matching === 0
          ? kt('topic.noMatch')
          : kt('topic.range', { first: (page - 1) * TOPICS_PER_PAGE + 1, last, n: matching })}
      </span>
      {matching > TOPICS_PER_PAGE ? (
        <span className={css.pager}>
          <Button disabled={page === 1} onClick={() => turn(page - 1)}>
            {kt('topic.previous')}
          </Button>
          <Button disabled={last === matching} onClick={() => turn(page + 1)}>
            {kt('topic.next')}
          </Button>
        </span>
      ) : null}
    </div>
  );
}
