import { isPublicSearch } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';

export interface SearchText {
  readonly text: string;
  readonly type: (text: string) => void;
  /**
   * Sets the search text in the URL without changing the field. For example, if the user types a session id, the URL
   * gets that session's alias instead.
   */
  readonly publish: (q: string) => void;
}

/** Keeps the typed text and the page's URL in sync. A session id stays in the field and never gets into the URL. */
export function useSearchText(q: string, go: (q: string) => void): SearchText {
  const [text, setText] = useState(q);
  /**
   * Texts written to the URL that the router has not passed back as `q` yet. When one arrives, it must not overwrite
   * what the user has typed since.
   */
  const sent = useRef<string[]>([]);
  const last = useRef(q);
  const publish = (next: string): void => {
    if (next === last.current) return;
    last.current = next;
    sent.current.push(next);
    go(next);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a changed address may replace typed text.
  useEffect(() => {
    const index = sent.current.indexOf(q);
    if (index >= 0) {
      sent.current.splice(0, index + 1);
      return;
    }
    if (q !== last.current) {
      last.current = q;
      setText(q);
    }
    if (!isPublicSearch(q)) publish('');
  }, [q]);
  const type = (next: string): void => {
    setText(next);
    publish(isPublicSearch(next) ? next : '');
  };
  return { text, type, publish };
}
