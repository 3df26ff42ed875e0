import type { DemoFact } from '@vivarium/contract';
import type { Fact } from '@vivarium/scenarios';

/** Converts a scenario's `Fact` to its API form, with the zxid in hexadecimal. */
export function factView(fact: Fact): DemoFact {
  return { ...fact, zxid: fact.zxid === null ? null : `0x${fact.zxid.toString(16)}` };
}
