import { once } from 'node:events';
import type { Change, ServerMessage, Since, TicketResult } from '@vivarium/contract';
import { WebSocket } from 'ws';
import type { Asker } from '../../../asker.ts';
import { type MarkedTree, RECIPES, SECRET } from './marked-tree.ts';
import { SECRET_PATHS } from './planted-secrets.ts';

/** A page that shows everything that the stream offers. */
export class Page {
  readonly messages: ServerMessage[] = [];

  static async open(asker: Asker, since?: Since): Promise<Page> {
    const page = new Page();
    const socket = new WebSocket(`${asker.base.replace('http', 'ws')}/api/stream`, {
      headers: asker.headers,
    });
    socket.on('message', (data) => page.messages.push(JSON.parse(String(data))));
    await once(socket, 'open');
    const { ticket } = (await asker.post('/api/ticket', {})).json<TicketResult>();
    const recipes = RECIPES.map((path) => ({ path, as: null }));
    const look = {
      type: 'look',
      open: ['/', ...RECIPES],
      focus: SECRET,
      inView: { lists: [], stats: [], values: [SECRET, ...SECRET_PATHS] },
      recipes,
      outline: true,
    };
    socket.send(JSON.stringify({ type: 'hello', ticket, since }));
    socket.send(JSON.stringify(look));
    return page;
  }

  get changes(): Change[] {
    return this.messages.flatMap((message) => (message.type === 'batch' ? message.changes : []));
  }

  /** Returns the kinds of changes that contain the marker. */
  marked(tree: MarkedTree): string[] {
    const marked = this.changes.filter((change) => tree.traceIn(JSON.stringify(change)) !== null);
    return [...new Set(marked.map(({ kind }) => kind))].sort();
  }
}
