// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { Heading } from '../../../src/pages/applications/heading.tsx';
import { shownProblems } from '../../../src/pages/applications/shown-problems.ts';
import { details, finding, text } from './samples.ts';

vi.mock('../../../src/shared/url/past-moment.ts', () => ({ usePastMoment: () => null }));
vi.mock('../../../src/pages/applications/use-is-outdated.ts', () => ({ useIsOutdated: () => false }));
afterEach(cleanup);

const mute = { reason: 'known', who: 'ann', atMs: 0, untilMs: 1 };

it.each([
  ['Problem found. ', [finding('No leader')], false],
  ['', [finding('Few replicas', { level: 'advice' })], false],
  ['The current state is unknown. Last known state: ', [finding('No leader')], true],
  ['1 finding is muted. ', [finding('No leader', { mute })], false],
  ['No problems found. ', [], false],
])('leaves the title of a problem to its card, and begins with "%s"', (start, findings, hasFailed) => {
  const shown = details({ units: null });
  render(<Heading details={shown} problems={shownProblems(shown, findings)} hasFailed={hasFailed} />);
  expect(screen.getByRole('heading').textContent).toBe(start + shown.summary.en);
});

it('keeps the last known state even if a problem says the same', () => {
  const shown = details({ summary: text('No node is live.') });
  render(<Heading details={shown} problems={shownProblems(shown, [finding('No node is live')])} hasFailed />);
  expect(screen.getByRole('heading').textContent).toMatch(/Last known state: No node is live\.$/);
});
