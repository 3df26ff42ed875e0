import { isPublicSearch, readSessionSearch } from '@vivarium/contract';
import { type Ref, useEffect, useEffectEvent, useState } from 'react';
import css from '../../shared/activity/feed/activity.module.css';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { sessionAliasMutation } from '../../shared/api/activity.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useFaultText } from '../../shared/i18n/language.ts';
import { SearchField } from '../../shared/ui/controls/field.tsx';
import { getTypingDelay } from '../../shared/ui/keyboard/typing-delay.ts';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { type FeedAddress, NOTHING_OPEN } from './feed-address.ts';

const TYPING_MS = 400;
const TEXT_MAX = 100;
const ALIAS = /^s-[0-9a-f]{8}$/;
/** An IPv4 address or network prefix with an optional port, or the start of an IPv6 address. */
const ADDRESS = /^(\d{1,3}|(\d{1,3}\.){1,3}|\d{1,3}(\.\d{1,3}){3}(:\d+)?|fe80|[0-9a-f]*(:[0-9a-f]*){2,})$/i;
const CLEARED = { ...NOTHING_OPEN, q: undefined, path: undefined, client: undefined };

interface FeedSearchFieldProps {
  readonly ref?: Ref<HTMLInputElement>;
  readonly search: ActivitySearch;
  readonly onGo: FeedAddress['go'];
}

/** Returns the filter that the search field shows. Other filters are shown above the list. */
export function typedFilterOf({ q, path, client }: ActivitySearch): string {
  return q ?? path ?? client ?? '';
}

/** One field for a path, an address, a session id, or any other text. */
export function FeedSearchField({ ref, search, onGo }: FeedSearchFieldProps) {
  const t = useFeedTexts();
  const faultText = useFaultText();
  const { submit: findAlias } = useSubmit(sessionAliasMutation);
  const applied = typedFilterOf(search);
  /** The text that the user has typed; null while the field shows the address. */
  const [draft, setDraft] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  const showSession = (session: string): void => {
    setDraft(null);
    onGo({ ...CLEARED, session });
  };
  const apply = (typed: string, isSubmitted: boolean): void => {
    const text = typed.trim();
    const { digits, isWholeId, path } = readSessionSearch(text);
    if (ALIAS.test(text)) showSession(text);
    else if (text.startsWith('/') && path !== null)
      onGo({ ...CLEARED, path: path === '/' ? undefined : path }, true);
    else if (isPublicSearch(text)) {
      const filter = ADDRESS.test(text) ? { client: text } : { q: text.slice(0, TEXT_MAX) || undefined };
      onGo({ ...CLEARED, ...filter }, true);
    } else if (digits && isWholeId)
      // Put the session's alias in the URL, because the session id is a credential.
      void findAlias(`0x${digits}`, {
        onSuccess: ({ alias }) => showSession(alias),
        onError: (fault) => setError(faultText(fault).meaning),
      });
    else if (isSubmitted) setError(t('search.unreadable'));
  };
  const applyDraft = useEffectEvent((text: string) => text.trim() !== applied && apply(text, false));
  useEffect(() => {
    if (draft === null) return;
    const timer = setTimeout(() => applyDraft(draft), getTypingDelay(TYPING_MS));
    return () => clearTimeout(timer);
  }, [draft]);
  return (
    <div className={css.search}>
      <SearchField
        ref={ref}
        label={t('search')}
        value={draft ?? applied}
        aria-invalid={error !== null}
        onText={(text) => {
          setDraft(text);
          setError(null);
        }}
        onKeyDown={({ key, nativeEvent, currentTarget }) => {
          if (key === 'Enter' && !nativeEvent.isComposing) apply(currentTarget.value, true);
        }}
        onBlur={() => {
          if (draft !== null && draft.trim() !== applied) apply(draft, false);
          if (error === null) setDraft(null);
        }}
      />
      {error === null ? null : <p role="alert">{error}</p>}
    </div>
  );
}
