import type { Application } from '../application.ts';
import { APPLICATIONS } from '../kinds/all.ts';
import { matcherOf } from './znode-pattern.ts';

export const secretsOf = ({ znodes }: Application): string[] =>
  Object.values(znodes).flatMap(({ secret }) => secret ?? []);

/** Whether a znode holds keys or passwords of an application. It goes by the path alone, so no read can come first. */
export const isSecret = matcherOf(APPLICATIONS.flatMap(secretsOf));
