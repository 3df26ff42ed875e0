import type { EnsembleCard, LocalText } from '@vivarium/contract';
import { isPartlySeen, marginOf } from '@vivarium/timeline';
import { shortenerOf, shortNames } from '../short-names.ts';
import type { EnsemblesTranslate } from './en.ts';

type Localize = (text: LocalText) => string;

/** Formats a duration. Seconds are omitted from ten minutes on, or from one minute on if `isRough` is true. */
export function lasted(ms: number, et: EnsemblesTranslate, isRough = false): string {
  const s = Math.max(0, Math.floor(ms / 1_000));
  const min = Math.floor(s / 60);
  if (min < 1) return et('for.s', { s });
  if (min < 10 && !isRough) return et('for.minS', { min, s: s % 60 });
  if (min < 60) return et('for.min', { min });
  const h = Math.floor(min / 60);
  return h < 48 ? et('for.h', { h }) : et('for.d', { d: Math.floor(h / 24) });
}

/** Formats `sinceMs` as a time of day if it is today or less than an hour ago, and otherwise as a date. */
export function sinceWhen(sinceMs: number, nowMs: number, et: EnsemblesTranslate): string {
  const isToday = new Date(sinceMs).toDateString() === new Date(nowMs).toDateString();
  const isFresh = nowMs - sinceMs < 3_600_000;
  const form: Intl.DateTimeFormatOptions =
    isToday || isFresh
      ? { hour: '2-digit', minute: '2-digit', ...(isFresh ? { second: '2-digit' } : {}), hourCycle: 'h23' }
      : { day: 'numeric', month: 'short' };
  return new Intl.DateTimeFormat(et('locale') === 'en' ? 'en-GB' : 'zh-CN', form).format(sinceMs);
}

const namesOf = (names: readonly string[], et: EnsemblesTranslate): string =>
  new Intl.ListFormat(et('locale'), { type: 'conjunction' }).format(names);

function namesIn(
  { members }: EnsembleCard,
  isMeant: (member: EnsembleCard['members'][number]) => boolean,
): string[] {
  const names = shortNames(members.map(({ name }) => name));
  return members.flatMap((member, at) => (isMeant(member) ? (names[at] ?? []) : []));
}

const silentIn = (card: EnsembleCard): string[] => namesIn(card, ({ isDown }) => isDown === true);

/** Returns the state of an ensemble in a few words. If much could not be checked, it says so first. */
export function stateText(card: EnsembleCard, et: EnsemblesTranslate, local: Localize): string {
  const { state, health } = card;
  const text = standingText(card, et, local);
  if (state !== 'well' || health?.state !== 'healthy' || health.isPartial !== true) return text;
  return et('state.partial', {
    text,
    n: health.passed,
    all: health.passed + health.unchecked + health.pending,
  });
}

function standingText(card: EnsembleCard, et: EnsemblesTranslate, local: Localize): string {
  const { state, verdict, members } = card;
  if (state === 'unknown') return et('state.unknown');
  switch (verdict.kind) {
    case 'unknown':
      return et('state.connecting');
    case 'unreachable':
      return et('state.unknown');
    case 'noQuorum':
    case 'electing':
      if (isPartlySeen(verdict)) return et('state.uncertain');
      return et(`state.${verdict.kind}`, { n: verdict.answering, all: verdict.voters });
    case 'split':
      return et('state.split');
    default: {
      const silent = silentIn(card);
      if (silent.length > 0) return et('state.silent', { names: namesOf(silent, et) });
      const [finding] = card.findings ?? [];
      if (finding !== undefined) return shortenerOf(members.map(({ name }) => name))(local(finding.text));
      if ('isUncertain' in verdict) return et('state.leaderUnobserved');
      if (verdict.kind === 'standalone') return et('state.standalone');
      const { unobserved = 0, voters: all } = verdict;
      if (unobserved > 0) return et('state.partly', { n: unobserved, all });
      if (verdict.kind === 'leaderUnseen') return et('state.leaderUnseen');
      if (all === 1 && marginOf(verdict) === null) return et('state.unlisted');
      const observers = members.filter(({ mode }) => mode === 'observer').length;
      const text = et('state.led', { n: verdict.inStep, all: verdict.voters });
      return observers === 0 ? text : et('state.observers', { text, n: observers });
    }
  }
}

/** Returns why an ensemble needs attention, and what that means for its clients. */
export function whyText(card: EnsembleCard, et: EnsemblesTranslate, local: Localize): string {
  const { state, verdict, connections } = card;
  if (state === 'unknown' || verdict.kind === 'unreachable') return et('why.unknown');
  const parts: string[] = [];
  const silent = silentIn(card);
  if (verdict.kind === 'noQuorum' || verdict.kind === 'electing') {
    const electing = namesIn(card, ({ mode }) => mode === 'looking');
    if (silent.length > 0) parts.push(et('why.silent', { names: namesOf(silent, et), n: silent.length }));
    if (electing.length > 0 && verdict.voters > 1)
      parts.push(et('why.electing', { names: namesOf(electing, et), n: electing.length }));
    if (connections > 0 && !isPartlySeen(verdict)) parts.push(et('why.clients', { n: connections }));
    return joined(parts, et);
  }
  if (verdict.kind === 'split') return et('why.split');
  // Do not repeat the headline from `stateText`, which names the silent members, or else the first finding.
  const findings = (card.findings ?? []).filter(
    ({ rule }) => rule !== 'member-silent' || silent.length === 0,
  );
  for (const [at, { text, consequence }] of findings.entries())
    parts.push(
      at === 0 && silent.length === 0 ? local(consequence) : et('why.sentence', { text: local(text) }),
    );
  if ((verdict.kind === 'led' || verdict.kind === 'leaderUnseen') && state === 'attention') {
    if (verdict.kind === 'led' && verdict.unobserved === undefined && verdict.doubt === undefined)
      parts.push(et('why.quorum', { n: verdict.inStep, all: verdict.voters }));
    if (marginOf(verdict) === 0) parts.push(et('why.fragile'));
  }
  return joined(parts, et);
}

const joined = (parts: readonly string[], et: EnsemblesTranslate): string =>
  [...new Set(parts)].filter((part) => part !== '').join(et('locale') === 'en' ? ' ' : '');

/** Returns an ensemble's problem in two or three words; empty if it is healthy. */
export function shortText(card: EnsembleCard, nowMs: number, et: EnsemblesTranslate): string {
  const { state, verdict, sinceMs } = card;
  const time = lasted(nowMs - (sinceMs ?? nowMs), et);
  if (state === 'unknown') return et('short.unknown', { time });
  if (state === 'noQuorum') return et('short.noQuorum', { time });
  if (verdict.kind === 'split') return et('short.split');
  const silent = silentIn(card).length;
  if (silent > 0) return et('short.silent', { n: silent });
  const n = (card.health?.now ?? 0) + (card.health?.soon ?? 0);
  if (n > 0) return et('short.findings', { n });
  if (card.health?.state === 'checking') return et('short.checking');
  return verdict.kind === 'standalone' ? et('short.standalone') : '';
}
