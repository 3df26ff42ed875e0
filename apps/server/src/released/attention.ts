import type { AttentionItem, Finding } from '@vivarium/contract';
import type { RuleResult } from '../health/engine/checks.ts';
import type { HealthEngine } from '../health/engine/engine.ts';
import type { FactLookup } from '../health/engine/rule-run.ts';
import type { StreamHub } from '../stream/hub.ts';
import { ITEM_OF_RULE } from './attention-items.ts';

/** Returns the findings that the stream's `attention` message has a form for, most urgent first. */
export function attentionOf(
  results: readonly RuleResult[],
  findings: readonly Finding[],
  latest: FactLookup,
): AttentionItem[] {
  return findings.flatMap(({ id, rule, mute, isUnconfirmed }) => {
    const itemOf = ITEM_OF_RULE[rule];
    if (itemOf === undefined || mute !== null || isUnconfirmed) return [];
    const result = results.find((each) => each.rule.id === rule);
    const check = result?.checks.find((each) => each.id === id);
    return (check && itemOf(check, latest, result?.limit ?? 0)) ?? [];
  });
}

/** Sends the stream's `attention` message, which the page does not read, whenever its items change. */
export class AttentionPublisher {
  readonly close: () => void;
  #sent: string | null = '[]';

  constructor(hub: Pick<StreamHub, 'publish'>, health: Pick<HealthEngine, 'onStep' | 'latest'>) {
    this.close = health.onStep((results, { findings }) => {
      const items = attentionOf(results, findings, health.latest);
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
