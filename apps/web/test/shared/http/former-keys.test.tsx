// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { adoptFormerKeys } from '../../../src/shared/http/former-keys.ts';

it('copies the bookmarks of an earlier release once, and moves its drafts to one ensemble', () => {
  localStorage.setItem('vivarium.bookmarks@prod', '/a');
  sessionStorage.setItem('vivarium.draft@prod /a b@c', 'mine');
  sessionStorage.setItem('vivarium.draft@prod2 /a', 'other');
  adoptFormerKeys('prod~one');
  localStorage.setItem('vivarium.bookmarks@prod~one', '');
  for (const scope of ['prod~one', 'prod~two', 'fresh']) adoptFormerKeys(scope);
  expect({ ...localStorage }).toEqual({
    'vivarium.bookmarks@prod': '/a',
    'vivarium.bookmarks@prod~one': '',
    'vivarium.bookmarks@prod~two': '/a',
  });
  expect({ ...sessionStorage }).toEqual({
    'vivarium.draft@prod~one /a b@c': 'mine',
    'vivarium.draft@prod2 /a': 'other',
  });
});
