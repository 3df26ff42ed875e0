import type { AttentionItem, Finding } from '@vivarium/contract';
import type { RuleResult } from '../health/engine/checks.ts';
import type { HealthEngine } from '../health/engine/engine.ts';
import type { Hub } from '../stream/hub.ts';

/** Returns the findings that the stream's `attention` message has a form for, most urgent first. */
export function attentionOf(results: readonly RuleResult[], findings: readonly Finding[]): AttentionItem[] {
  const items = new Map(results.flatMap(({ checks }) => checks.map(({ id, found }) => [id, found.item])));
  return findings.flatMap(({ id, sinceMs, mute, isUnconfirmed }) =>
    mute === null && !isUnconfirmed ? (items.get(id)?.(sinceMs) ?? []) : [],
  );
}

/** Sends the stream's `attention` message, which the page does not read, whenever its items change. */
export class Attention {
  readonly close: () => void;
  #sent: string | null = '[]';

  constructor(hub: Pick<Hub, 'publish'>, health: Pick<HealthEngine, 'onStep'>) {
    this.close = health.onStep((results, { findings }) => {
      const items = attentionOf(results, findings);
      const text = JSON.stringify(items);
      if (text === this.#sent) return;
      this.#sent = text;
      hub.publish({ kind: 'attention', items });
    });
  }

  /** Sends the message with the next step of the checks, even if it is unchanged. */
  repeat(): void {
    this.#sent = null;
  }
}
