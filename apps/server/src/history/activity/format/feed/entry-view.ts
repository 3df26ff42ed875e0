import type { ActivityEntry, ActivityWrite } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { ClientRegistry } from '../../store/client-registry.ts';
import type { ListedWrite, ListItem } from '../events/list-parts.ts';
import { barsOf } from '../transactions/fold-maker.ts';

const BARS_MAX = 40;

/** Converts an item of the activity list to its form in the API. */
export function entryView(content: ListItem, clients: Pick<ClientRegistry, 'view'>): ActivityEntry {
  switch (content.kind) {
    case 'write': {
      const { reason, more, lastAtMs } = content;
      return { kind: 'write', write: writeView(content, clients), reason, more, lastAtMs };
    }
    case 'fold': {
      const { fromMs, toMs, from, to, writes, bars } = content;
      const rows = from < 0 ? null : { from: String(from), to: String(to) };
      return {
        kind: 'fold',
        fromMs,
        toMs,
        rows,
        writes,
        clients: content.clients.length,
        bars: barsOf(bars, BARS_MAX),
      };
    }
    default:
      return content;
  }
}

export function writeView(write: ListedWrite, clients: Pick<ClientRegistry, 'view'>): ActivityWrite {
  const { position, zxid, atMs, session, op, path, isUnasked, note, first, who, job } = write;
  const isRemoval = op === 'delete' || op === 'closeSession';
  return {
    position: String(position),
    zxid: hex64(zxid),
    atMs,
    op,
    path,
    unasked: isUnasked,
    removed: isRemoval ? note : 0,
    ...(first === undefined ? {} : { first }),
    version: op === 'setData' ? note : null,
    client: clients.view(session),
    who,
    job,
  };
}
