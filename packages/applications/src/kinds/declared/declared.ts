import type { Application, ZnodeKind } from '../../application.ts';
import type { Declaration } from './declaration.ts';
import { en } from './en.ts';
import { textsOf } from './messages.ts';
import { readDeclared } from './read.ts';
import { zh } from './zh.ts';

/** Returns the application that vivarium.yaml declares. It is recognised even if its root is missing, which is an outage. */
export function declaredApplication(declaration: Declaration): Application {
  const { name, root, leader, election, members, queues } = declaration;
  const paths = [
    ...(leader === null ? [] : [['leader', leader] as const]),
    ...(election === null ? [] : [['election', `${election}/**`] as const]),
    ...(members === null ? [] : [['members', `${members.path}/**`] as const]),
    ...queues.map(({ path }) => ['queue', `${path}/**`] as const),
  ];
  // The first match applies, so a path comes before those that contain it.
  const meanings = [
    ['root', root] as const,
    ...paths.sort(([, a], [, b]) => b.split('/').length - a.split('/').length),
  ];
  const znodes = meanings.map(([, path], at): [string, ZnodeKind] => [
    `znode${at}`,
    { path: path.slice(root.length + 1), risk: 'harmful' },
  ]);
  const kinds = meanings.map(([kind], at) => [`znode${at}`, kind] as const);
  return {
    kind: 'declared',
    name,
    parts: [],
    recognise: async (path) => (path === root ? 'certain' : null),
    read: (_, tree) => readDeclared(declaration, tree),
    namedByData: ['declaredCandidate'],
    znodes: Object.fromEntries(znodes),
    texts: { en: textsOf(en, declaration, kinds), zh: textsOf(zh, declaration, kinds) },
  };
}
