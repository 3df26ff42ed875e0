import { describe, expect, it } from 'vitest';
import { subjectFault } from '../scripts/steps/commit-subjects.mjs';

describe('the check of commit subjects', () => {
  it.each([
    'Hide uptime of members that are not running',
    'test: wait for the session before writing under a new leader',
    'Feed the tap from one connection',
    'Bring back the last page',
  ])('accepts an imperative subject: %s', (subject) => {
    expect(subjectFault(subject)).toBeNull();
  });

  it.each([
    ['A member that does not run is not called up', 'is not an imperative verb'],
    ['Who wrote is a page, whichever entered first', 'is not an imperative verb'],
    ['Added a page', 'is not an imperative verb'],
    ['test: fixing the tap', 'is not an imperative verb'],
    ['Hide the page.', 'full stop'],
    ['Hide '.padEnd(73, 'x'), '72 is the limit'],
  ])('refuses "%s"', (subject, fault) => {
    expect(subjectFault(subject)).toContain(fault);
  });
});
