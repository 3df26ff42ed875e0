import {
  type ActivityClient,
  type ActivityEntry,
  type ChangeCounts,
  type ChangeGroup,
  hostOf,
  type SessionEndEntry,
  type ZnodeEntry,
} from '@vivarium/contract';
import { authorName } from '../../i18n/author-name.ts';
import { formatCount, formatIsoDate, formatShortStamp, formatTime } from '../../i18n/format.ts';
import { spanLimitText, spanText } from '../../i18n/span-text.ts';
import { displayPath, shortPath } from '../../path.ts';
import { clientName, type EntryLine, type EntryTexts, entryLine, sessionIdOf } from '../entry-line.ts';
import { useEntryTexts } from '../use-entry-texts.ts';
import { type FeedTranslate, useFeedTexts } from './en.ts';

const PATH_CHARS = 70;
/** A shorter burst has no meaningful rate, ms. */
const RATE_MIN_MS = 15_000;
/** A row for several sessions names this many effects. Its details have all of them. */
const EFFECTS_MAX = 2;

export interface FeedTexts extends EntryTexts {
  readonly feed: FeedTranslate;
}

/** Display texts of a row. `origin` is the person, the client or the start time at its right end. */
export interface FeedLine extends EntryLine {
  readonly origin: string;
}

export function useFeedLineTexts(): FeedTexts {
  return { ...useEntryTexts(), feed: useFeedTexts() };
}

export function feedLine(entry: ActivityEntry, texts: FeedTexts): FeedLine {
  const { feed, t } = texts;
  const plain = { name: '', variant: 'plain', origin: '' } as const;
  if (entry.kind === 'sessionEnd') return sessionEndLine(entry, texts);
  if (entry.kind === 'expiries') {
    const detail = feed('ends.since', { time: sinceText(entry.fromMs, entry.atMs) });
    return { ...plain, text: feed('expiries', { n: entry.count }), detail };
  }
  if (entry.kind === 'znode' && entry.group !== undefined) return groupLine(entry, entry.group, texts);
  if (entry.kind === 'unseen')
    return { ...plain, text: feed('unseen', { n: entry.writes }), detail: feed('unseen.why') };
  if (entry.kind === 'fold') {
    const detail = feed('since', { time: formatShortStamp(entry.fromMs) });
    return { ...plain, text: feed('estimated', { n: entry.writes }), detail };
  }
  const line = entryLine(entry, texts);
  const who = entry.kind === 'write' ? entry.write.who : entry.kind === 'event' ? entry.who : null;
  if (who !== null) return { ...line, origin: authorName(who, t) };
  if (entry.kind === 'alert' && entry.alert.endedMs === null)
    return { ...line, text: feed('alert', { text: line.text }), origin: '' };
  const isWrite = entry.kind === 'write' && !entry.write.op.endsWith('Session');
  return { ...line, origin: isWrite ? clientName(entry.write.client, texts) : '' };
}

/** Formats the start of a time span whose end is shown beside it. */
function sinceText(fromMs: number, atMs: number): string {
  return formatIsoDate(fromMs) === formatIsoDate(atMs) ? formatTime(fromMs) : formatShortStamp(fromMs);
}

/** Returns a sentence such as "At least 3 sessions expired". */
export function endedText({ how, count = 1, isAtLeast }: SessionEndEntry, feed: FeedTranslate): string {
  const text = feed(`ends.${how ?? 'unknown'}`, { n: count });
  return isAtLeast ? feed('ends.atLeast', { text }) : text;
}

function sessionEndLine(entry: SessionEndEntry, texts: FeedTexts): FeedLine {
  const { endedAfterMs, leaderCount } = entry;
  const line = removalLine(entry, texts);
  const details = [
    endedAfterMs && texts.feed('ends.since', { time: sinceText(endedAfterMs, entry.atMs) }),
    line.detail,
    leaderCount && texts.feed('ends.counted', { n: leaderCount }),
  ];
  return { ...line, detail: details.filter(Boolean).join(' · ') };
}

function removalLine(entry: SessionEndEntry, texts: FeedTexts): FeedLine {
  const { feed } = texts;
  const { how, removed, paths, effects, client, count = 1, firstAtMs = entry.atMs, expired = 0 } = entry;
  const [path = entry.folder] = paths;
  const line = {
    name: path === undefined ? texts.at('hiddenPath') : shortPath(displayPath(path), PATH_CHARS),
    variant: 'path',
    origin: count > 1 ? (entry.host ?? '') : ownerName(client, texts),
  } as const;
  // Without the tap, a znode is counted only if its owner had been read.
  const bound = entry.zxid === null ? 'atLeast' : 'exact';
  const listed = removed > 1 ? feed(`removed.${bound}`, { n: removed - 1 }) : feed('removed');
  const removal = entry.folder === undefined ? listed : feed('removed.below', { n: removed });
  const changes = effects.filter((effect) => effect.kind === 'application');
  const successors = effects
    .filter((effect) => effect.kind === 'event' && SUCCESSIONS.includes(effect.facts.what))
    .map((effect) => sentenceOf(entryLine(effect, texts)));
  if (count > 1 || removed === 0 || entry.isAtLeast) {
    const span = spanLimitText(entry.atMs - firstAtMs, texts.at);
    const named = changes
      .filter(({ what }) => what !== 'left')
      .map((effect) => entryLine(effect, texts).text);
    const details = [
      ...(count > 1 && entry.endedAfterMs === undefined ? [texts.at('within', { span })] : []),
      ...(expired > 0 && expired < count ? [feed('ends.someExpired', { n: expired })] : []),
      ...[...named, ...successors].slice(0, EFFECTS_MAX),
    ];
    const ended = how === null ? removal : endedText(entry, feed);
    const text = how === null || removed === 0 ? ended : feed('ends.removed', { text: ended, removal });
    return { ...line, text, detail: details.join(' · ') };
  }
  const withCause = (text: string): string => (how === null ? text : feed(`end.${how}`, { text }));
  const [first, ...others] = changes;
  if (first === undefined) return { ...line, text: withCause(removal), detail: successors.join(' · ') };
  const { text } = entryLine(first, texts);
  const details = [
    ...others.map((effect) => effect.text[texts.language]),
    ...successors,
    ...(bound === 'exact' ? [texts.at('removed', { n: removed })] : []),
  ];
  return { ...line, text: first.how === null ? withCause(text) : text, detail: details.join(' · ') };
}

const SUCCESSIONS: readonly string[] = ['roleTaken', 'lockTaken'];

const sentenceOf = ({ text, name }: EntryLine): string => text.replace('\0', () => name);

function ownerName({ address, session }: ActivityClient, { feed }: FeedTexts): string {
  const id = sessionIdOf(session);
  if (address !== null) return hostOf(address);
  return id === null ? '' : feed('ofSession', { id });
}

function groupLine(entry: ZnodeEntry, group: ChangeGroup, texts: FeedTexts): FeedLine {
  const { feed, at } = texts;
  const { path, isBelow, firstAtMs, atMs } = entry;
  const { total, perSecond, rateOverMs, mayBeOlder, isPartial } = group;
  const line = { name: shortPath(displayPath(path ?? ''), PATH_CHARS), variant: 'path' } as const;
  const totals = (shape: Shape): string => feed(`total.${shape}`, countsText(total, isPartial));
  const shapeFor = (counts: ChangeCounts): Shape =>
    path === null ? 'elsewhere' : isBelow ? shapeOf(counts) : 'znode';
  const growth = isBelow && !isPartial && total.created > 0 && total.deleted > 0 ? netText(total, feed) : '';
  const breakdown = shapeFor(total) === 'changed' && total.created + total.deleted > 0;
  if (perSecond !== null) {
    const [unit, seconds] = unitOf(shapeFor(perSecond) === 'both' ? perSecond.all / 2 : perSecond.all);
    const rates = {
      all: rateText(perSecond.all * seconds),
      created: rateText(perSecond.created * seconds),
      deleted: rateText(perSecond.deleted * seconds),
    };
    const bound = feed(group.isRatePartial ? 'rate.atLeast' : 'rate.about');
    const sum =
      isBelow && total.created + total.deleted > 0 ? (breakdown ? 'both' : shapeOf(total)) : 'changed';
    return {
      ...line,
      text: feed(`rate.${shapeFor(perSecond)}`, { ...rates, bound, unit: feed(`unit.${unit}`) }),
      detail: [
        rateOverMs && feed('rate.over', { span: spanText(rateOverMs, at) }),
        feed(`sum.${sum}`, countsText(total, isPartial)),
        growth,
      ]
        .filter(Boolean)
        .join(' · '),
      origin: feed(mayBeOlder ? 'since.orEarlier' : 'since', { time: formatShortStamp(firstAtMs) }),
    };
  }
  const spanMs = atMs - firstAtMs;
  const [unit, seconds] = unitOf((total.all * 1_000) / Math.max(1, spanMs));
  const rate = { n: rateText((total.all * 1_000 * seconds) / spanMs), unit: feed(`unit.${unit}`) };
  const details = [
    breakdown && feed('sum.both', countsText(total, isPartial)),
    growth,
    total.all > 1 && at('within', { span: spanLimitText(spanMs, at) }),
    spanMs >= RATE_MIN_MS && !isPartial && total.all >= 10 && feed('rate.average', rate),
  ];
  return { ...line, text: totals(shapeFor(total)), detail: details.filter(Boolean).join(' · '), origin: '' };
}

type Shape = 'created' | 'deleted' | 'both' | 'changed' | 'znode' | 'elsewhere';

/** Chooses the sentence for changes in a folder. Rates are fractions, so their sum is compared with a tolerance. */
function shapeOf({ all, created, deleted }: ChangeCounts): Exclude<Shape, 'znode' | 'elsewhere'> {
  if (all - created - deleted > 1e-6) return 'changed';
  if (created > 0 && deleted > 0) return 'both';
  return created > 0 ? 'created' : 'deleted';
}

function countsText({ all, created, deleted }: ChangeCounts, isPartial: boolean) {
  const text = (n: number): string => `${formatCount(n)}${isPartial ? '+' : ''}`;
  return { all: text(all), created: text(created), deleted: text(deleted) };
}

function netText({ created, deleted }: ChangeCounts, t: FeedTranslate): string {
  const net = created - deleted;
  return t('net', {
    n: `${net > 0 ? '+' : net < 0 ? '−' : ''}${formatCount(Math.abs(net))}`,
  });
}

function unitOf(perSecond: number): [unit: 'second' | 'minute' | 'hour', seconds: number] {
  if (perSecond >= 0.95) return ['second', 1];
  return perSecond * 60 >= 0.95 ? ['minute', 60] : ['hour', 3_600];
}

function rateText(rate: number): string {
  return rate >= 10 ? formatCount(Math.round(rate)) : String(Number(rate.toPrecision(2)));
}
