import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { CONFIRMATIONS, FAULT_TEXTS, type Fault, type GuardView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { onTestFinished, vi } from 'vitest';
import { savingDrafts } from '../src/pages/tree/save/save-state.ts';
import { setAsideDrafts } from '../src/pages/tree/save/waiting-saves.ts';
import { createQueryClient } from '../src/shared/api/query-client.ts';
import { aclDrafts } from '../src/shared/stores/acl-drafts.ts';
import { changeEmitter } from '../src/shared/stores/changes.ts';
import { releaseClosedNodes } from '../src/shared/stores/node-query.ts';
import { type StreamState, streamStore } from '../src/shared/stores/stream-store.ts';
import { toast } from '../src/shared/ui/overlays/toast.ts';
import { ensemble } from './pages/ensemble/members.ts';
import { impactOf } from './shared/impact/impact-of.ts';

export const OPEN: GuardView = { connection: 'local', mode: 'open', unlockedUntilMs: null, prefixes: [] };
const PAGES = [
  'tree',
  'ensemble',
  'failover',
  'failover/$id',
  'search',
  'sessions',
  'audit',
  'activity',
  'jobs/$id',
];

/** Lets requests, renders and the delays of buttons finish. No real time passes. */
export async function settle(): Promise<void> {
  for (const ms of [0, 1, 500]) await act(() => vi.advanceTimersByTimeAsync(ms));
}

export const button = (name: string) => screen.getByText<HTMLButtonElement>(name, { selector: 'button' });
export const textOf = (testId: string) => screen.queryByTestId(testId)?.textContent;

export async function press(name: string): Promise<void> {
  fireEvent.click(button(name));
  await settle();
}

export function fill(label: string, value: string): void {
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
}

/** Changes what the WebSocket has reported. */
export function report(facts: Partial<StreamState>): void {
  act(() => streamStore.set({ ...streamStore.get(), ...facts }));
}

export function refusal(code: keyof typeof FAULT_TEXTS, more: Partial<Fault> = {}): Response {
  const confirmations = code in CONFIRMATIONS ? [{ code, names: more.about?.split(', ') ?? [] }] : undefined;
  return Response.json({ code, ...FAULT_TEXTS[code], confirmations, ...more }, { status: 409 });
}

/** Shows a part of the page with fake timers and a fake server, until the end of the test. */
export class PageBench {
  readonly queries: QueryClient = createQueryClient();
  /** The POST requests so far. */
  readonly posts: [route: string, body: unknown][] = [];
  /** Answers by route, as JSON or as a `Response`. Other requests stay pending. */
  readonly answers: Record<string, (query: URLSearchParams) => unknown> = {
    '/applications/meaning': () => impactOf(),
    '/undo/forecast': () => ({ warning: null }),
  };
  readonly #history = createMemoryHistory();

  constructor() {
    const initial = streamStore.get();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    // Clocks and replays do not tick. Otherwise a slower machine would render the page more often.
    vi.stubGlobal('setInterval', () => 0);
    vi.stubGlobal('fetch', (url: string, { body }: RequestInit) => this.#answer(url, body));
    report({ link: { state: 'live' }, ensemble: ensemble(), guard: OPEN });
    releaseClosedNodes(this.queries);
    onTestFinished(() => {
      cleanup();
      this.queries.clear();
      // With no view left, this empties the store of znodes.
      changeEmitter.emit({ kind: 'reread' });
      savingDrafts.set(new Map());
      setAsideDrafts.set({});
      aclDrafts.set(new Map());
      streamStore.set(initial);
      toast.set(null);
      vi.useRealTimers();
      vi.unstubAllGlobals();
    });
  }

  async show(part: ReactNode, address = 'tree'): Promise<void> {
    const root = createRootRoute();
    const routes = PAGES.map((page) =>
      createRoute({ getParentRoute: () => root, path: `/c/$conn/${page}`, component: () => part }),
    );
    this.#history.push(`/c/local/${address}`);
    const router = createRouter({ routeTree: root.addChildren(routes), history: this.#history });
    render(
      <QueryClientProvider client={this.queries}>
        <RouterProvider router={router} />
      </QueryClientProvider>,
    );
    await settle();
  }

  async go(address: string): Promise<void> {
    act(() => this.#history.push(`/c/local/${address}`));
    await settle();
  }

  async #answer(url: string, body: unknown): Promise<Response> {
    const [route = '', query] = url.replace(/^\/api/, '').split('?');
    if (typeof body === 'string') this.posts.push([route, JSON.parse(body)]);
    const answer = await (this.answers[route]?.(new URLSearchParams(query)) ?? new Promise(() => {}));
    return answer instanceof Response ? answer : Response.json(answer);
  }
}
