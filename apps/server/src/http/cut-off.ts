import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type { FastifyInstance } from 'fastify';

/** Time for pages to answer the closing of their sockets, ms. */
const ANSWER_MS = 500;

/**
 * At shutdown, terminates WebSockets that do not answer the close frame. Otherwise a suspended browser tab would delay
 * the shutdown by 30 s. Install this hook after the plugin that notifies the browsers of the shutdown.
 */
export function cutOffSilentPages(app: FastifyInstance): void {
  app.addHook('preClose', async () => {
    const pages = [...app.websocketServer.clients];
    const answered = Promise.all(pages.map((page) => once(page, 'close')));
    await Promise.race([answered, delay(ANSWER_MS, undefined, { ref: false })]);
    for (const page of pages) page.terminate();
  });
}
