import { publisher, subscriber } from '../actors/configuration.ts';
import type { Play } from '../play.ts';

const SUBSCRIBERS = ['reader-1', 'reader-2', 'reader-3'] as const;
const VERSIONS = 5;

/**
 * Publishes several versions of a configuration. Every subscriber receives the latest one, even if it subscribed late
 * or was disconnected in between.
 */
export async function configurationBroadcast(play: Play, root: string): Promise<void> {
  const path = `${root}/app.json`;
  for (const name of SUBSCRIBERS.slice(0, 2)) await play.start(name, subscriber(path));
  const text = (count: number) => JSON.stringify({ limit: count * 100 });
  await play.start('publisher', publisher({ path, everyMs: 30, versions: VERSIONS, text }));
  for (const name of SUBSCRIBERS.slice(0, 2)) {
    await play.until(`${name} is told`, ({ client, what }) => client === name && what === 'told');
  }
  await play.disturb();
  const late = SUBSCRIBERS[2];
  await play.start(late, subscriber(path));
  const published = () => play.facts.filter(({ what }) => what === 'published');
  await play.until('all versions are published', () => published().length === VERSIONS);
  const last = published().at(-1)?.about;
  for (const name of SUBSCRIBERS) {
    await play.until(
      `${name} receives the last version`,
      ({ client, what, about }) => client === name && what === 'told' && about === last,
    );
    const versions = play.facts.filter(({ client, what }) => client === name && what === 'told');
    const isRising = versions.every(
      ({ zxid }, at) => at === 0 || (zxid ?? 0) > (versions[at - 1]?.zxid ?? 0),
    );
    play.must(isRising, `${name} received an older version after a newer one`);
  }
}
