import type { DeclaredEnsemble } from '@vivarium/config';
import { isWithin, movedPath } from '@vivarium/jute';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rulesOf } from '../../../../src/auth/access/rules.ts';
import { resolveEnsemble } from '../../../../src/source/connection/resolve-ensemble.ts';
import { guardLines } from '../../../../src/team/guard-lines.ts';
import { declared, TestSettings } from '../team.ts';

const pathOf = (names: string[], most: number) =>
  fc.array(fc.constantFrom(...names), { maxLength: most }).map((each) => `/${each.join('/')}`);
const NAMES = ['a', 'ab'];
const teamOf = (...ensembles: DeclaredEnsemble[]) => new TestSettings(ensembles, []).current();
const entry = (name: string, chroot: string, mask: string[]) =>
  declared(name, { connect: 'zk:2181', mask, maskSecrets: false, ...(chroot !== '/' && { chroot }) });

/** Writes a mask out for every name. */
function expanded(mask: string): string[] {
  return mask.includes('*') ? NAMES.flatMap((name) => expanded(mask.replace('*', name))) : [mask];
}

it('masks with a * exactly what the paths that it stands for mask, also below a chroot and on a twin', async () => {
  const [masks, chroots] = [pathOf([...NAMES, '*'], 3), pathOf(NAMES, 2)];
  const property = fc.property(masks, chroots, chroots, pathOf(NAMES, 4), (mask, own, other, path) => {
    const answers = (paths: string[]) => {
      const team = teamOf(entry('own', own, paths), entry('twin', other, []));
      return team.ensembles.map((each) => {
        const rules = rulesOf(each, undefined, resolveEnsemble(each, team.ensembles).twins);
        return [rules.hasMask(path), rules.masksBelow(path), rules.masksNamesBelow(path)];
      });
    };
    const actual = answers([mask]);
    expect(actual).toEqual(answers(expanded(mask)));
    const isCovered = (top: string) => isWithin(path, top) || isWithin(movedPath(path, '/', own), top);
    expect(actual[0]?.[0]).toBe(expanded(mask).some(isCovered));
  });
  await fc.assert(property, { seed: 141, numRuns: 500 });
});

it('says which values a mask with a * leaves visible', () => {
  const linesOf = (mask: string[]) =>
    guardLines(teamOf(entry('a', '/', mask)), resolveEnsemble(entry('a', '/', mask), []));
  expect(linesOf(['/config/*/secrets'])).toContain(
    '  Visible    all other values in /config, because * matches only one name. To hide every value there, add /config to mask.',
  );
  expect(linesOf(['/config/*/secrets', '/config']).join()).not.toContain('Visible');
});
