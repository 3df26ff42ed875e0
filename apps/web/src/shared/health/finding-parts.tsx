import { Link } from '@tanstack/react-router';
import type { Finding, FindingLevel, LocalText, PendingProblem } from '@vivarium/contract';
import { Copy } from 'lucide-react';
import { currentEnsemble } from '../http/address.ts';
import { useLanguage } from '../i18n/language.ts';
import { escapeInvisible } from '../path.ts';
import { useClockValue } from '../stores/clock.ts';
import { useShortenNames } from '../stores/member-names.ts';
import { IconButton } from '../ui/controls/button.tsx';
import { SessionName, WrappingPath } from '../ui/links/links.tsx';
import { Status } from '../ui/notes/status.tsx';
import { copyText } from '../ui/output/copy.ts';
import { useFindingTexts } from './en.ts';
import css from './finding-parts.module.css';

/** Returns a function that picks the page's language from a text of the server, which can contain names of znodes. */
export function useLocalText(): (text: LocalText) => string {
  const language = useLanguage();
  return (text) => escapeInvisible(text[language]);
}

/** Like `useLocalText`, with the short names of members. Fixes keep the whole addresses. */
export function useShortText(): (text: LocalText) => string {
  const local = useLocalText();
  const shorten = useShortenNames();
  return (text) => shorten(local(text));
}

interface FindingLevelLabelProps {
  readonly level: FindingLevel;
  /** Set for a problem that is no finding yet, and so shows neither a level nor its color. */
  readonly isPending?: boolean;
}

export function FindingLevelLabel({ level, isPending = false }: FindingLevelLabelProps) {
  const t = useFindingTexts();
  return isPending ? (
    <Status level="unknown">{t('pending')}</Status>
  ) : (
    <Status level={level}>{t(`level.${level}`)}</Status>
  );
}

/** Returns a function that formats a duration in one unit, such as "41 s" or "3 min". */
export function useSpanText(): (ms: number) => string {
  const t = useFindingTexts();
  return (ms) => {
    const seconds = Math.max(1, Math.round(ms / 1_000));
    if (seconds < 90) return t('span.s', { n: seconds });
    if (seconds < 90 * 60) return t('span.min', { n: Math.round(seconds / 60) });
    const hours = Math.round(seconds / 3_600);
    return hours < 48 ? t('span.h', { n: hours }) : t('span.d', { n: Math.round(hours / 24) });
  };
}

/** Says when a problem that is no finding yet was first seen. */
export function PendingLabel({ problem }: { readonly problem: Pick<PendingProblem, 'sinceMs'> }) {
  const t = useFindingTexts();
  const spanText = useSpanText();
  const text = useClockValue((nowMs) => t('pending.seen', { time: spanText(nowMs - problem.sinceMs) }));
  return <span className="label">{text}</span>;
}

/** Names the subject of a finding, as a link to the page that shows it. A session is named by its role. */
export function FindingSubjectLink({ finding: { subject, link } }: { readonly finding: Finding }) {
  const t = useFindingTexts();
  const shorten = useShortenNames();
  if (link?.page === 'sessions' && link.search.id !== undefined)
    return <SessionName session={link.search.id} />;
  const name =
    subject.kind === 'znode' ? (
      <WrappingPath path={subject.name} charsMax={60} />
    ) : (
      t(`subject.${subject.kind}`, { name: shorten(escapeInvisible(subject.label ?? subject.name)) })
    );
  const title = escapeInvisible(subject.name);
  if (link === null) return <span title={title}>{name}</span>;
  // The server names the page, so the router's types cannot check it; the page's route validates the query.
  const to = `/c/$conn/${link.page}` as '/c/$conn/jobs';
  return (
    <Link to={to} params={{ conn: currentEnsemble }} search={link.search} title={title}>
      {name}
    </Link>
  );
}

/** A command or lines of configuration, with a button that copies them. */
export function Copyable({ text }: { readonly text: string }) {
  const t = useFindingTexts();
  const copy = () => copyText(text, t('copied'));
  return (
    <div className={css.copyable}>
      <code className="mono">{text}</code>
      <IconButton icon={Copy} label={t('copy')} variant="quiet" onClick={() => void copy()} />
    </div>
  );
}
