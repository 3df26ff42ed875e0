import { type DemoTranslate, en } from './en.ts';

const isKey = (key: string): key is keyof typeof en => Object.hasOwn(en, key);

/** Returns the name that the demo's menu has for `ACTOR` or `ACTOR/CLIENT`. An unknown id stays as it is. */
export function workloadName(about: string, t: DemoTranslate): string {
  const [actor, ...client] = about.split('/');
  const key = `actor.${actor}`;
  return isKey(key) ? [t(key), ...client].join(' / ') : about;
}
