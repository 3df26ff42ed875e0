import type { AttentionItem } from '@vivarium/contract';
import { formatBytes, formatCount } from '../../../shared/i18n/format.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { nameOf, visible } from '../../../shared/path.ts';
import type { Trouble } from '../trouble.ts';
import { sentencesOf, shortName, type Words } from './sentences.ts';

/** Red marks problems that will soon interrupt a service, orange those that can wait. */
export function toneOf({ code }: AttentionItem): 'bad' | 'warn' {
  return ['memberDown', 'sessionSilent', 'replicationQueue', 'shrunkIsr'].includes(code) ? 'bad' : 'warn';
}

/** Converts each problem that concerns a znode path to a `Trouble`, which the Overview marks in its tree drawing. */
export function troublesOf(items: readonly AttentionItem[], words: Words): Trouble[] {
  return items.flatMap((item) => troubleOf(item, words));
}

function troubleOf(item: AttentionItem, words: Words): Trouble[] {
  const { at, t, nowMs } = words;
  const tone = toneOf(item);
  switch (item.code) {
    case 'replicationQueue': {
      const text = at('replicationQueue.clause', { replica: visible(item.replica) });
      const name = `${visible(item.table)}/${visible(item.replica)}`;
      return [
        {
          path: item.path,
          name,
          tone,
          text,
          znodes: item.entries,
          figure: at('replicationQueue.figure', { n: item.entries }),
        },
      ];
    }
    case 'shrunkIsr': {
      const text = at('shrunkIsr.clause', { n: item.partitions });
      const path = `${item.root === '/' ? '' : item.root}/brokers/topics`;
      return [{ path, name: 'topics', tone, znodes: 1, text, figure: text }];
    }
    case 'largeZnode': {
      const name = shortName(item.path);
      const text = at('largeZnode.clause', { name });
      return [
        { path: item.path, name: nameOf(name), tone, znodes: 1, text, figure: formatBytes(item.bytes, t) },
      ];
    }
    case 'queueGrows': {
      const figure = formatCount(item.depth, 'en');
      return [
        {
          path: item.path,
          name: shortName(item.path),
          tone,
          znodes: item.depth,
          text: at('queueGrows.clause'),
          figure,
        },
      ];
    }
    case 'lockHeld': {
      const text = at('lockHeld.clause', { span: spanText(nowMs - item.sinceMs, at) });
      return [{ path: item.path, name: shortName(item.path), tone, znodes: 1, text, figure: text }];
    }
    case 'sessionSilent': {
      if (item.role === null) return [];
      const { title: text } = sentencesOf(item, words);
      const figure = spanText(item.expiresMs - nowMs, at);
      return [{ path: item.role.path, name: visible(item.role.name), tone, znodes: 1, text, figure }];
    }
    case 'memberDown':
    case 'memberBehind':
    case 'manyConnections':
      return [];
  }
}
