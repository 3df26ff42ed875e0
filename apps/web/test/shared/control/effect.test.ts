import type { ControlBody, EnsembleView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { effectOf } from '../../../src/shared/control/effect.ts';
import { en } from '../../../src/shared/control/en.ts';
import { needsIntent } from '../../../src/shared/control/use-control.ts';
import { zh } from '../../../src/shared/control/zh.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { ensemble, member } from '../../pages/ensemble/members.ts';

const effect = (whole: EnsembleView, ...controls: ControlBody[]) => effectOf(whole, controls, translate(en));

/** Returns an ensemble that zk-2 leads and in which zk-1 has the given properties. */
const weakened = (facts: Parameters<typeof member>[1]): EnsembleView => {
  const whole = ensemble();
  return { ...whole, members: [member(1, facts), ...whole.members.slice(1)] };
};

describe('predicted effect of an action on the ensemble', () => {
  it('of killing the leader is an election and no spare voter', () => {
    const { text, stopsWrites } = effect(ensemble(), { action: 'kill', member: 2 });
    expect(text).toMatch(/^zk-2 will be killed\. 2 of 3 voters will remain and elect a new leader/);
    expect(text).toContain('one more failure would stop all writes');
    expect(stopsWrites).toBe(false);
  });

  it('is a write outage if the second of three voters is killed, paused, restarted or isolated', () => {
    const whole = weakened({ thread: 'killed' });
    const controls: ControlBody[] = [
      { action: 'kill', member: 3 },
      { action: 'pause', member: 3, forMs: 5_000 },
      { action: 'restart', member: 3 },
      { action: 'isolate', member: 3 },
    ];
    for (const control of controls) {
      const { text, stopsWrites } = effect(whole, control);
      expect(text).toContain('Only 1 of 3 voters will remain (2 required), so all writes will stop.');
      expect(stopsWrites).toBe(true);
    }
  });

  it.each([1, 3])('does not count zk-%i once its link to the leader is cut', (follower) => {
    const { text } = effect(ensemble(), { action: 'cut', a: 2, b: follower });
    expect(text).toContain('2 of 3 voters will remain; one more failure would stop all writes');
  });

  it('does not count a running voter that has not caught up', () => {
    const whole = weakened({ phase: 'synchronization' });
    const { text, stopsWrites } = effect(whole, { action: 'kill', member: 3 });
    expect(text).toContain('Only 1 of 3 voters will remain in sync');
    expect(stopsWrites).toBe(true);
  });

  it('considers several cut links together', () => {
    const one: ControlBody = { action: 'cut', a: 1, b: 2 };
    const other: ControlBody = { action: 'cut', a: 2, b: 3 };
    const third: ControlBody = { action: 'cut', a: 1, b: 3 };
    expect(effect(ensemble(), one).stopsWrites).toBe(false);
    const { text, stopsWrites } = effect(ensemble(), one, other, third);
    expect(text).toContain('zk-1 – zk-2, zk-2 – zk-3, zk-1 – zk-3');
    expect(stopsWrites).toBe(true);
  });

  it('has no spaces between Chinese sentences', () => {
    const { text } = effectOf(ensemble(), [{ action: 'kill', member: 2 }], translate(zh));
    expect(text).toMatch(/^zk-2 将被终止。剩余 2 \/ 3/);
  });

  it('needs a confirmation for stopping, pausing and cutting, but not for restoring', () => {
    const whole = weakened({ thread: 'killed' });
    const asks = (control: ControlBody) => needsIntent(whole, control);
    expect(asks({ action: 'kill', member: 2 })).toBe(true);
    expect(asks({ action: 'pause', member: 2, forMs: 5_000 })).toBe(true);
    expect(asks({ action: 'isolate', member: 2 })).toBe(true);
    expect(asks({ action: 'cut', a: 1, b: 2 })).toBe(true);
    expect(asks({ action: 'restart', member: 2 })).toBe(true);
    expect(asks({ action: 'restart', member: 1 })).toBe(false);
    expect(asks({ action: 'resume', member: 2 })).toBe(false);
    expect(asks({ action: 'rejoin', member: 2 })).toBe(false);
    expect(asks({ action: 'heal', a: 1, b: 2 })).toBe(false);
  });
});
