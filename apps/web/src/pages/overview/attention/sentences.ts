import { type AttentionItem, hostOf } from '@vivarium/contract';
import { applicationText } from '../../../shared/applications/application-text.ts';
import type { ApplicationTranslate } from '../../../shared/applications/en.ts';
import { capital } from '../../../shared/i18n/capital.ts';
import { formatBytes } from '../../../shared/i18n/format.ts';
import type { Explain, Translate } from '../../../shared/i18n/language.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { nameOf, parentOf, visible } from '../../../shared/path.ts';
import type { AttentionTranslate } from './en.ts';

export interface Words {
  readonly at: AttentionTranslate;
  readonly roles: ApplicationTranslate;
  readonly t: Translate;
  readonly explain: Explain;
  /** Current time by the server's clock. */
  readonly nowMs: number;
}

/** Describes a problem: `title` names the cause, `text` gives the consequence and what to do next. */
export function sentencesOf(
  item: AttentionItem,
  words: Words,
): { readonly title: string; readonly text: string } {
  const { at, t, roles, explain, nowMs } = words;
  const span = 'sinceMs' in item ? spanText(nowMs - item.sinceMs, at) : '';
  switch (item.code) {
    case 'memberDown': {
      const { name, losable } = item;
      const why = at('memberDown.text', { span, cause: explain(item) });
      const then = losable === null ? '' : ` ${at('memberDown.losable', { n: losable })}`;
      return { title: at('memberDown.title', { name }), text: why + then };
    }
    case 'memberBehind':
      return {
        title: at('memberBehind.title', { name: item.name, n: item.txns }),
        text: at('memberBehind.text', { span }),
      };
    case 'sessionSilent': {
      const heard = spanText(nowMs - item.lastSeenMs, at);
      const left = spanText(item.expiresMs - nowMs, at);
      const n = item.ephemerals ?? 0;
      const then = n === 0 ? '' : ` ${at('sessionSilent.loses', { n })}`;
      return {
        title: at('sessionSilent.title', { who: whoIs(item, at, roles) }),
        text: at('sessionSilent.text', { heard, left }) + then,
      };
    }
    case 'replicationQueue':
      return {
        title: at('replicationQueue.title', { replica: visible(item.replica) }),
        text: at('replicationQueue.text', { table: visible(item.table), n: item.entries }),
      };
    case 'shrunkIsr':
      return {
        title: at('shrunkIsr.title', { n: item.partitions }),
        text: at('shrunkIsr.text', { span, topics: item.topics.map(visible).join(', ') }),
      };
    case 'lockHeld':
      return {
        title: at('lockHeld.title', { holder: visible(item.holder) }),
        text: at('lockHeld.text', { path: visible(item.path), span, n: item.waiting }),
      };
    case 'queueGrows':
      return {
        title: at('queueGrows.title', { path: visible(item.path) }),
        text: at('queueGrows.text', { n: item.depth, rate: Math.round(item.perSecond * 60), span }),
      };
    case 'manyConnections': {
      const { host, connections, name, limit } = item;
      return {
        title: at('manyConnections.title', { host, n: connections }),
        text: at('manyConnections.text', { name, limit }),
      };
    }
    case 'largeZnode': {
      const size = formatBytes(item.bytes, t);
      const limit = formatBytes(item.limitBytes + 1, t);
      const name = shortName(item.path);
      const list = item.what === 'children' ? 'list.' : '';
      return {
        title: at(`largeZnode.${list}title`, { name, size }),
        text: `${at(`largeZnode.${list}text`, { limit })}${item.isLimitAssumed ? at('largeZnode.assumed') : ''}`,
      };
    }
  }
}

function whoIs(
  { role, address, alias }: Extract<AttentionItem, { code: 'sessionSilent' }>,
  at: AttentionTranslate,
  roles: ApplicationTranslate,
): string {
  if (role === null) return at('role.other', { name: address === null ? alias : hostOf(address) });
  const text = applicationText(`role.${role.role}`, roles, { name: visible(role.name) });
  return capital(text);
}

/** Returns the last two segments of a path: `products/state.json` says more than `state.json`. */
export function shortName(path: string): string {
  const parent = parentOf(path);
  return visible(parent === '/' ? path : `${nameOf(parent)}/${nameOf(path)}`);
}
