import type { DemoClientView } from './demo.ts';

/** Returns whether a demo client has created its znodes. Until then it reports nothing but its connection. */
export function hasDemoClientStarted({ lastFact }: DemoClientView): boolean {
  return lastFact !== null && lastFact.what !== 'connected';
}
