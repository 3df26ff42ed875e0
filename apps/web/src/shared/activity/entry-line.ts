import type { Shorten } from '@vivarium/base';
import { electedOutageText, estimateText, formatElapsed } from '@vivarium/base';
import {
  type ActivityClient,
  type ActivityEntry,
  type ActivityWrite,
  type ApplicationEntry,
  hostOf,
  type NoticeFacts,
  type ZnodeEntry,
} from '@vivarium/contract';
import { isTotalUnchanged, stateName } from '@vivarium/timeline';
import { actionSentence } from '../actions/action-sentence.ts';
import type { ActionTranslate } from '../actions/en.ts';
import { alertSentence } from '../alerts/alert-sentence.ts';
import type { useAlertTexts } from '../alerts/en.ts';
import { type RoleLabels, roleText } from '../applications/session-roles.ts';
import type { DemoTranslate } from '../demo/en.ts';
import { workloadName } from '../demo/workload-name.ts';
import { clientCountsText, clientOutageText } from '../failover/client-counts.ts';
import { boundTimes } from '../failover/start-text.ts';
import { capitalize } from '../i18n/capitalize.ts';
import { formatTime } from '../i18n/format.ts';
import type { Explain, Translate, UiLanguage } from '../i18n/language.ts';
import { spanLimitText, spanText } from '../i18n/span-text.ts';
import { displayPath, escapeInvisible, shortPath } from '../path.ts';
import type { ActivityTranslate } from './en.ts';
import { mentionsZooKeeper } from './mentions-zookeeper.ts';

type AlertTranslate = ReturnType<typeof useAlertTexts>;

const [NAME_CHARS, PATH_CHARS] = [34, 90];
const QUOTA = /^\/zookeeper\/quota(\/.*)\/zookeeper_limits$/;

/** An activity entry for one write, event, alert or change of an application, as opposed to a collapsed group of writes. */
export type SingleEntry = Extract<
  ActivityEntry,
  { kind: 'write' | 'event' | 'alert' | 'application' | 'znode' | 'gap' }
>;

/** Translation functions for the current language. */
export interface EntryTexts {
  readonly at: ActivityTranslate;
  readonly t: Translate;
  readonly roles: RoleLabels;
  readonly actions: ActionTranslate;
  readonly alerts: AlertTranslate;
  readonly demo: DemoTranslate;
  readonly explain: Explain;
  readonly shorten: Shorten;
  readonly language: UiLanguage;
}

/** Display texts of an entry. */
export interface EntryLine {
  /** The entry's sentence, with `\0` as a placeholder for `name`. */
  readonly text: string;
  readonly name: string;
  readonly variant: 'path' | 'leader' | 'plain';
  readonly detail: string;
}

type AlertEntry = Extract<ActivityEntry, { kind: 'alert' }>;
type EventEntry = Extract<ActivityEntry, { kind: 'event' }>;
type WriteEntry = Extract<ActivityEntry, { kind: 'write' }>;

export function writeLine(entry: WriteEntry, texts: EntryTexts): EntryLine {
  const { at } = texts;
  const { write, reason, more, lastAtMs } = entry;
  const { op, path, client, removed, unasked } = write;
  const quota = path === null ? null : QUOTA.exec(path);
  const isSession = op === 'createSession' || op === 'closeSession';
  const name = isSession
    ? clientName(client, texts)
    : path === null
      ? at('hiddenPath')
      : displayPath(quota?.[1] ?? path);
  const details = [
    ...(op === 'closeSession' && removed > 0 ? [at('removed', { n: removed })] : []),
    ...(op === 'setData' && write.version !== null ? [at('version', { n: write.version })] : []),
    ...(op === 'delete' && unasked ? [at('withSession')] : []),
    ...(reason === 'first' && path !== null
      ? [at('why.first', { top: `/${path.split('/')[1] ?? ''}` })]
      : []),
    ...(more > 0 ? [at('why.more', { n: more, time: formatTime(lastAtMs) })] : []),
  ];
  return {
    text: quota === null ? writeText(write, at) : at('op.quota'),
    name,
    variant: isSession || path === null ? 'plain' : 'path',
    detail: details.join(' · '),
  };
}

/** Returns the line of a write that has no entry of its own. */
export const bareWriteLine = (write: ActivityWrite, texts: EntryTexts): EntryLine =>
  writeLine({ kind: 'write', write, reason: 'filter', more: 0, lastAtMs: write.atMs }, texts);

function writeText({ op, removed, unasked }: ActivityWrite, t: ActivityTranslate): string {
  if (op === 'delete' && removed > 0) return t('op.deleteTree', { n: removed });
  return op === 'closeSession' && unasked ? t('op.expired') : t(`op.${op}`);
}

/**
 * Returns a display name for a client: its role (such as "Broker 3") if known, else its host, else its session id.
 */
export function clientName(
  { role, own, address, session }: ActivityClient,
  { at, roles }: EntryTexts,
): string {
  if (own) return at('vivarium');
  if (role !== null) return capitalize(roleText(role as Parameters<typeof roleText>[0], roles));
  return address === null ? (sessionIdOf(session) ?? at('someClient')) : hostOf(address);
}

/** Returns null for an alias, which users who may not see session ids get in their place. */
export function sessionIdOf(session: string): string | null {
  return session.startsWith('0x') ? session : null;
}

/** Returns the display texts for one write, event or alert. */
export function entryLine(entry: SingleEntry, texts: EntryTexts): EntryLine {
  const line = singleLine(entry, texts);
  if (entry.kind === 'write' || entry.kind === 'gap') return line;
  const { count = 1, atMs, firstAtMs = atMs } = entry;
  if (count === 1) return line;
  const span = spanLimitText(atMs - firstAtMs, texts.at);
  const often =
    entry.kind === 'znode' && entry.isBelow
      ? texts.at('within', { span })
      : texts.at('times', { n: count, span });
  return { ...line, detail: [line.detail, often].filter((each) => each !== '').join(' · ') };
}

function singleLine(entry: SingleEntry, texts: EntryTexts): EntryLine {
  const { at } = texts;
  if (entry.kind === 'znode') return znodeLine(entry, at);
  if (entry.kind === 'gap')
    return plainLine(at('gap', { span: spanText(Math.max(1_000, entry.atMs - entry.fromMs), at) }), '');
  if (entry.kind === 'alert') return withShortNames(alertLine(entry, texts), texts);
  if (entry.kind === 'application') return applicationLine(entry, texts);
  if (entry.kind === 'write') return writeLine(entry, texts);
  const line = eventLine(entry, texts);
  const detail = [line.detail, ...stepDetails(entry, texts)].filter((each) => each !== '').join(' · ');
  return withShortNames({ ...line, detail }, texts);
}

/** Returns what a row says of its steps: a changed total of connections, and a return that has no measured length. */
function stepDetails(entry: EventEntry, texts: EntryTexts): string[] {
  const { steps = [] } = entry;
  const isMeasured = entry.facts.what === 'memberDown' && entry.facts.awayMs !== undefined;
  const latestReturns = new Map(steps.map((step) => ['name' in step.facts && step.facts.name, step]));
  return steps.flatMap((step) => {
    const { facts, atMs } = step;
    if (facts.what === 'clientsCounted')
      return isTotalUnchanged(facts.recovery) ? [] : eventLine({ ...entry, facts }, texts).text;
    if (isMeasured || facts.what !== 'memberBack' || latestReturns.get(facts.name) !== step) return [];
    const { text, name, detail } = eventLine({ ...entry, facts }, texts);
    return [texts.at('event.step', { text: text.replace('\0', () => name), time: formatTime(atMs) }), detail];
  });
}

function znodeLine({ op, path, isBelow, count: n }: ZnodeEntry, t: ActivityTranslate): EntryLine {
  const text =
    path === null
      ? t('seen.rest', { n })
      : isBelow || op === null
        ? t(`seen.${op ?? 'mixed'}`, { n })
        : t(`op.${op}`);
  return { ...plainLine(text, ''), name: shortened(path ?? ''), variant: 'path' };
}

/** Returns the line for an event of a recipe, or for a deleted subtree. */
function treeLine(
  facts: Exclude<Extract<NoticeFacts, { path: string }>, { what: 'written' }>,
  t: ActivityTranslate,
): EntryLine {
  const line = (text: string, detail = ''): EntryLine => ({
    ...plainLine(text, detail),
    ...{ name: shortened(facts.path), variant: 'path' },
  });
  if (facts.what === 'configured') return line(t('op.setData'), t('version', { n: facts.version }));
  if (facts.what === 'subtreeDeleted') return line(t('subtreeDeleted', { n: facts.descendants }));
  // Kafka's broker ids are bare numbers.
  const name = `${facts.path.endsWith('/brokers/ids') ? 'Kafka broker ' : ''}${shortPath(displayPath(facts.name), NAME_CHARS)}`;
  if (facts.what === 'joined') return line(t('joined', { name }));
  if (facts.what === 'lockTaken') return line(t(facts.isMasked ? 'lockTaken.masked' : 'lockTaken', { name }));
  if (facts.what === 'roleTaken')
    return line(
      t(facts.isMasked ? 'roleTaken.masked' : 'roleTaken', { name }),
      facts.how === null ? '' : t(`roleTaken.${facts.how}`),
    );
  const details = [facts.host ?? [], facts.how === undefined ? [] : t(`left.${facts.how}`)].flat();
  return line(t('left', { name }), details.join(' · '));
}

const shortened = (path: string): string => shortPath(displayPath(path), PATH_CHARS);

function withShortNames(line: EntryLine, { shorten }: EntryTexts): EntryLine {
  if (line.variant === 'path') return line;
  const { text, name, detail } = line;
  return { ...line, text: shorten(text), name: shorten(name), detail: shorten(detail) };
}

function applicationLine(entry: ApplicationEntry, { at, language }: EntryTexts): EntryLine {
  const { application, name, text, zookeeper } = entry;
  // All groups have the same name, so only the path in the id tells them apart.
  const group = /^group:(.+)/s.exec(application)?.[1];
  const change = at('application.change', {
    name: `${escapeInvisible(name[language])}${group === undefined ? '' : ` ${shortened(group)}`}`,
    text: escapeInvisible(text[language]),
  });
  const detail = mentionsZooKeeper(entry) ? zookeeper.text[language] : '';
  return plainLine(change, detail);
}

function alertLine({ alert }: AlertEntry, { at, alerts }: EntryTexts): EntryLine {
  const detail = alert.endedMs === null ? '' : at('alert.began', { time: formatTime(alert.sinceMs) });
  return plainLine(alertSentence(alert, alerts), detail);
}

function electedLine(facts: Extract<NoticeFacts, { what: 'elected' }>, { at, t }: EntryTexts): EntryLine {
  const { name, from, epoch } = facts;
  const took = electedOutageText(facts, t);
  const isReplaced = from !== null && from !== name;
  const details = [
    ...(epoch === null ? [] : [at('event.epoch', { epoch })]),
    ...(facts.isUnobserved ? [t('unobserved.election')] : []),
    ...(facts.startBoundsMs ? [t('failover.between', boundTimes(facts.startBoundsMs))] : []),
    ...(took === null ? [] : [at('event.gap', { took })]),
  ];
  const detail = details.join(' · ');
  if (name === '') return plainLine(at('event.elected.unseen'), detail);
  const text = isReplaced ? at('event.replaced', { from }) : at('event.elected');
  return { text, name, variant: 'leader', detail };
}

export function eventLine({ facts, job, writes }: EventEntry, texts: EntryTexts): EntryLine {
  const { at, t, actions, explain } = texts;
  const memberLine = (text: string, name: string, detail: string): EntryLine => ({
    ...plainLine(text, detail),
    name,
  });
  const after = (took: string): string => {
    if ('isUnobserved' in facts) return at('event.orEarlier');
    if ('isUnmeasured' in facts) return '';
    return at('event.away', { took: 'wasOutAtStart' in facts ? t('failover.gap.atLeast', { took }) : took });
  };
  switch (facts.what) {
    case 'elected':
      return electedLine(facts, texts);
    case 'memberDown': {
      const { name, awayMs } = facts;
      const back = awayMs === undefined ? [] : [at('event.backAfter', { took: formatElapsed(awayMs, t) })];
      const between = facts.startBoundsMs && t('failover.between', boundTimes(facts.startBoundsMs));
      const state = stateName(facts.condition ?? { state: facts.isUnobserved ? 'unreachable' : 'silent' });
      return memberLine(
        t(`members.became.${state}`, { names: '\0', n: name.split(', ').length }),
        name,
        [facts.reason && explain(facts.reason), between, ...back].filter(Boolean).join(' · '),
      );
    }
    case 'memberBack':
      if (facts.wasUnreachable)
        return memberLine(at('event.memberReachable'), facts.name, after(formatElapsed(facts.awayMs, t)));
      return memberLine(
        facts.isServing
          ? t('members.became.serving', { names: '\0' })
          : at(facts.isNotServing ? 'event.memberNotServing' : 'event.memberBack'),
        facts.name,
        after(formatElapsed(facts.awayMs, t)),
      );
    case 'memberBehind':
      return memberLine(t('members.became.behind', { names: '\0' }), facts.name, '');
    case 'memberCaughtUp':
      return memberLine(at('event.memberCaughtUp'), facts.name, after(spanText(facts.forMs, at)));
    case 'memberRemoved':
      return memberLine(at('event.memberRemoved'), facts.name, '');
    case 'clientsCounted': {
      // A logged count is never the current one, although version 0.7 logged records that were still open.
      const recovery = { ...facts.recovery, isFinal: true };
      return plainLine(clientCountsText(recovery, t), clientOutageText(recovery, t));
    }
    case 'suspended': {
      const text = t('cause.suspended', { took: formatElapsed(facts.forMs, t) });
      const detail = t(facts.hasSlept ? 'suspended.slept' : 'suspended.stopped');
      return plainLine(text, detail);
    }
    case 'clockSetBack':
      return plainLine(at('event.clockSetBack', { took: formatElapsed(facts.byMs, t) }), '');
    case 'unobserved': {
      const text = t('unobserved.for', { took: formatElapsed(facts.forMs, t) });
      const detail = t(facts.hadWrites ? 'unobserved.written' : 'unobserved.calm');
      return plainLine(text, detail);
    }
    case 'writesPaused':
      return plainLine(
        at('event.writesPaused', { took: estimateText(facts.gapEstimate, t) }),
        t('unobserved.calm'),
      );
    case 'treeLost': {
      const detail = `zxid ${facts.expectedZxid} → ${facts.foundZxid}`;
      return plainLine(at('event.treeLost'), detail);
    }
    case 'written': {
      const text = actionSentence(facts, actions, job !== null);
      const detail = writes === null ? '' : at('event.writes', { n: writes });
      return { text, name: displayPath(facts.path), variant: 'path', detail };
    }
    case 'controlled': {
      const text = actionSentence(facts, actions);
      const name = facts.op.startsWith('demo ') ? workloadName(facts.about, texts.demo) : facts.about;
      return { text, name: escapeInvisible(name), variant: 'plain', detail: '' };
    }
    case 'quorumLost':
    case 'quorumBack':
      return plainLine(at(`event.${facts.what}`), 'isUnobserved' in facts ? at('event.orEarlier') : '');
    default:
      return treeLine(facts, at);
  }
}

/** Returns a line whose sentence has no name to set apart. */
function plainLine(text: string, detail: string): EntryLine {
  return { text, name: '', variant: 'plain', detail };
}

/** Whether a change is bad for its application. A process that leaves may have been stopped on purpose. */
export function isLoss({ what, how }: ApplicationEntry): boolean {
  return what === 'noLeader' || what === 'unitsDown' || (what === 'left' && how === 'expired');
}
