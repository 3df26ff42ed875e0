import { expect, it } from 'vitest';
import { reduceSave, type SaveAction, startSave } from '../../../../src/pages/tree/save/save-steps.ts';

const CLEAN = { type: 'checked', canSave: true, isClean: true, warnings: [] } as const;
const WARNED = { ...CLEAN, isClean: false, warnings: ['large /a'] };
const stepAfter = (showsReview: boolean, ...actions: SaveAction[]) =>
  actions.reduce(reduceSave, startSave(showsReview)).step;

it('sends a direct save only if its checks are clean', () => {
  const results = [CLEAN, WARNED, { ...CLEAN, canSave: false }];
  expect(results.map((result) => stepAfter(false, result))).toEqual(['sending', 'review', 'review']);
});

it('never sends a review without a request, or after its selection has changed', () => {
  expect(stepAfter(true, CLEAN)).toBe('review');
  expect(stepAfter(true, { type: 'queue', accepted: null }, { type: 'selectionChanged' }, CLEAN)).toBe(
    'review',
  );
});

it('repeats a failed save only if the new plan has no warning that the user has not seen', () => {
  expect(stepAfter(true, { type: 'queue', accepted: ['large /a'] }, WARNED)).toBe('sending');
  expect(stepAfter(true, { type: 'queue', accepted: [] }, WARNED)).toBe('review');
});

it('ignores further requests while a save is being sent', () => {
  const sending = reduceSave(startSave(true), { type: 'send' });
  expect(reduceSave(sending, { type: 'queue', accepted: null })).toBe(sending);
  expect(reduceSave(sending, { type: 'selectionChanged' })).toBe(sending);
});
