import { publisher, subscriber } from '../actors/configuration.ts';
import type { ScenarioRun } from '../scenario-run.ts';

const SUBSCRIBERS = ['reader-1', 'reader-2', 'reader-3'] as const;
const VERSIONS = 5;

/**
 * Publishes several versions of a configuration. Every subscriber receives the latest one, even if it subscribed late
 * or was disconnected in between.
 */
export async function configurationBroadcast(run: ScenarioRun, root: string): Promise<void> {
  const path = `${root}/app.json`;
  for (const name of SUBSCRIBERS.slice(0, 2)) await run.start(name, subscriber(path));
  const text = (count: number) => JSON.stringify({ limit: count * 100 });
  await run.start('publisher', publisher({ path, everyMs: 30, versions: VERSIONS, text }));
  for (const name of SUBSCRIBERS.slice(0, 2)) {
    await run.until(`${name} is told`, ({ client, what }) => client === name && what === 'told');
  }
  await run.disturb();
  const late = SUBSCRIBERS[2];
  await run.start(late, subscriber(path));
  const published = () => run.facts.filter(({ what }) => what === 'published');
  await run.until('all versions are published', () => published().length === VERSIONS);
  const last = published().at(-1)?.about;
  for (const name of SUBSCRIBERS) {
    await run.until(
      `${name} receives the last version`,
      ({ client, what, about }) => client === name && what === 'told' && about === last,
    );
    const versions = run.facts.filter(({ client, what }) => client === name && what === 'told');
    const isRising = versions.every(
      ({ zxid }, at) => at === 0 || (zxid ?? 0) > (versions[at - 1]?.zxid ?? 0),
    );
    run.must(isRising, `${name} received an older version after a newer one`);
  }
}
