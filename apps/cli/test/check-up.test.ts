import { plain } from '@vivarium/base';
import { MINUTE_MS } from '@vivarium/timeline';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Scene } from '../../server/test/health/scene.ts';
import { checkUp } from '../src/commands/doctor/check-up.ts';

const READING = { gaps: { tree: [{ code: 'staged', reason: plain('Reading.'), isPending: true }] } };

it.each([
  { readMin: 2, overtimeMin: 10, state: 'healthy' },
  { readMin: 5, overtimeMin: 2, state: 'checking' },
])(
  'ends $state if reading takes $readMin min of $overtimeMin allowed',
  async ({ readMin, overtimeMin, state }) => {
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const scene = Scene.of('tree');
    let minutes = 0;
    const evaluate = () => scene.at(minutes * MINUTE_MS, minutes < readMin ? READING : {}).view;
    // A minute passes between two looks.
    const look = async () => {
      minutes += 1;
      vi.advanceTimersByTime(MINUTE_MS);
      return evaluate();
    };
    const { verdict } = await checkUp(look, { forMs: 0, overtimeMs: overtimeMin * MINUTE_MS });
    expect(verdict.state).toBe(state);
  },
);
