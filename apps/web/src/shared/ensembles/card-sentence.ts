import { shortenerOf, shortNames } from '@vivarium/base';
import type { EnsembleCard, LocalText } from '@vivarium/contract';
import { isPartlySeen, marginOf } from '@vivarium/timeline';
import type { StatusLevel } from '../ui/notes/status.tsx';
import type { EnsemblesTranslate } from './en.ts';

type Localize = (text: LocalText) => string;

/** Formats a duration. Seconds are omitted from ten minutes on, or from one minute on if `isRough` is true. */
export function formatRoughDuration(ms: number, t: EnsemblesTranslate, isRough = false): string {
  const s = Math.max(0, Math.floor(ms / 1_000));
  const min = Math.floor(s / 60);
  if (min < 1) return t('for.s', { s });
  if (min < 10 && !isRough) return t('for.minS', { min, s: s % 60 });
  if (min < 60) return t('for.min', { min });
  const h = Math.floor(min / 60);
  return h < 48 ? t('for.h', { h }) : t('for.d', { d: Math.floor(h / 24) });
}

/** Formats `sinceMs` as a time of day if it is today or less than an hour ago, and otherwise as a date. */
export function sinceWhen(sinceMs: number, nowMs: number, t: EnsemblesTranslate): string {
  const isToday = new Date(sinceMs).toDateString() === new Date(nowMs).toDateString();
  const isFresh = nowMs - sinceMs < 3_600_000;
  const form: Intl.DateTimeFormatOptions =
    isToday || isFresh
      ? { hour: '2-digit', minute: '2-digit', ...(isFresh ? { second: '2-digit' } : {}), hourCycle: 'h23' }
      : { day: 'numeric', month: 'short' };
  return new Intl.DateTimeFormat(t('locale') === 'en' ? 'en-GB' : 'zh-CN', form).format(sinceMs);
}

const namesOf = (names: readonly string[], t: EnsemblesTranslate): string =>
  new Intl.ListFormat(t('locale'), { type: 'conjunction' }).format(names);

function namesIn(
  { members }: EnsembleCard,
  isMeant: (member: EnsembleCard['members'][number]) => boolean,
): string[] {
  const names = shortNames(members.map(({ name }) => name));
  return members.flatMap((member, index) => (isMeant(member) ? (names[index] ?? []) : []));
}

const silentIn = (card: EnsembleCard): string[] => namesIn(card, ({ isDown }) => isDown === true);

/** Returns the state for an ensemble's icon. One without a finding is not shown as well until its checks have settled. */
export function shownState({ state, health }: EnsembleCard): EnsembleCard['state'] | 'checking' {
  return state === 'well' && health?.state === 'checking' ? 'checking' : state;
}

/** Returns the level of an ensemble's icon. An ensemble that is still being checked is unknown. */
export function levelOf(card: EnsembleCard): StatusLevel {
  const state = shownState(card);
  if (state === 'attention') return card.health?.state === 'now' ? 'now' : 'soon';
  return ({ noQuorum: 'now', soon: 'soon', well: 'ok', unknown: 'unknown', checking: 'unknown' } as const)[
    state
  ];
}

/** Returns the state of an ensemble in a few words. If much could not be checked, it says so first. */
export function stateText(card: EnsembleCard, t: EnsemblesTranslate, local: Localize): string {
  const { state, health } = card;
  const text = statusText(card, t, local);
  if (shownState(card) === 'checking')
    return health?.pending === 0
      ? t('state.unchecked', { text, n: health.unchecked })
      : t('state.checking', { text });
  if (state !== 'well' || health?.state !== 'healthy' || health.isPartial !== true) return text;
  return t('state.partial', {
    text,
    n: health.passed,
    all: health.passed + health.unchecked + health.pending,
  });
}

function statusText(card: EnsembleCard, t: EnsemblesTranslate, local: Localize): string {
  const { state, startup, verdict, members } = card;
  if (startup !== undefined) return t(`state.${startup}`);
  if (verdict.kind === 'unknown' && verdict.isBlocked) return t('state.blocked');
  if (state === 'unknown') return t('state.unknown');
  switch (verdict.kind) {
    case 'unknown':
      return t('state.connecting');
    case 'unreachable':
      return t('state.unknown');
    case 'noQuorum':
    case 'electing':
      if (isPartlySeen(verdict)) return t('state.uncertain');
      return t(`state.${verdict.kind}`, { n: verdict.answering, all: verdict.voters });
    case 'split':
      return t('state.split');
    default: {
      const silent = silentIn(card);
      if (silent.length > 0) return t('state.silent', { names: namesOf(silent, t) });
      const [finding] = card.findings ?? [];
      if (finding !== undefined) return shortenerOf(members.map(({ name }) => name))(local(finding.text));
      if ('isUncertain' in verdict) return t('state.leaderUnobserved');
      if (verdict.kind === 'standalone') return t('state.standalone');
      const { unobserved = 0, voters: all } = verdict;
      if (unobserved > 0) return t('state.partly', { n: unobserved, all });
      if (verdict.kind === 'leaderUnseen') return t('state.leaderUnseen');
      if (all === 1 && marginOf(verdict) === null) return t('state.unlisted');
      const observers = members.filter(({ mode }) => mode === 'observer').length;
      const text = t('state.led', { n: verdict.inStep, all: verdict.voters });
      return observers === 0 ? text : t('state.observers', { text, n: observers });
    }
  }
}

/** Returns why an ensemble needs attention, and what that means for its clients. */
export function whyText(card: EnsembleCard, t: EnsemblesTranslate, local: Localize): string {
  const { state, verdict } = card;
  if (card.startup !== undefined) return t(`why.${card.startup}`);
  if (state === 'unknown' || verdict.kind === 'unreachable') return t('why.unknown');
  const parts: string[] = [];
  const silent = silentIn(card);
  if (verdict.kind === 'noQuorum' || verdict.kind === 'electing') {
    const electing = namesIn(card, ({ mode }) => mode === 'looking');
    if (silent.length > 0) parts.push(t('why.silent', { names: namesOf(silent, t), n: silent.length }));
    if (electing.length > 0 && verdict.voters > 1)
      parts.push(t('why.electing', { names: namesOf(electing, t), n: electing.length }));
    if (!isPartlySeen(verdict)) parts.push(t('why.clients'));
    return joined(parts, t);
  }
  if (verdict.kind === 'split') return t('why.split');
  // Do not repeat the headline from `stateText`, which names the silent members, or else the first finding.
  const findings = (card.findings ?? []).filter(
    ({ rule }) => rule !== 'member-silent' || silent.length === 0,
  );
  for (const [index, { text, consequence }] of findings.entries())
    parts.push(
      index === 0 && silent.length === 0 ? local(consequence) : t('why.sentence', { text: local(text) }),
    );
  if ((verdict.kind === 'led' || verdict.kind === 'leaderUnseen') && state === 'attention') {
    if (verdict.kind === 'led' && verdict.unobserved === undefined && verdict.doubt === undefined)
      parts.push(t('why.quorum', { n: verdict.inStep, all: verdict.voters }));
    if (marginOf(verdict) === 0) parts.push(t('why.fragile'));
  }
  return joined(parts, t);
}

const joined = (parts: readonly string[], t: EnsemblesTranslate): string =>
  [...new Set(parts)].filter((part) => part !== '').join(t('locale') === 'en' ? ' ' : '');

/** Returns an ensemble's problem in two or three words; empty if it is healthy. */
export function shortText(card: EnsembleCard, nowMs: number, t: EnsemblesTranslate): string {
  const { state, verdict, sinceMs } = card;
  const time = formatRoughDuration(nowMs - (sinceMs ?? nowMs), t);
  if (card.startup !== undefined) return t(`short.${card.startup}`);
  if (state === 'unknown') return t('short.unknown', { time });
  if (state === 'noQuorum') return t('short.noQuorum', { time });
  if (verdict.kind === 'split') return t('short.split');
  const silent = silentIn(card).length;
  if (silent > 0) return t('short.silent', { n: silent });
  const n = (card.health?.now ?? 0) + (card.health?.soon ?? 0);
  if (n > 0) return t('short.findings', { n });
  if (card.health?.state === 'checking')
    return t(card.health.pending === 0 ? 'short.unchecked' : 'short.checking');
  return verdict.kind === 'standalone' ? t('short.standalone') : '';
}
