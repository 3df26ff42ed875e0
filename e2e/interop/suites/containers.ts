import { readFileSync } from 'node:fs';
import { startChromium } from '../../harness/chromium.ts';
import { whyNoNamespaces } from '../../harness/network.ts';
import type { Suite } from '../report.ts';
import { checkArchive } from './containers/archive.ts';
import { addBaseImages } from './containers/base-images.ts';
import { checkCompose } from './containers/compose.ts';
import { checkDockerRun } from './containers/docker-run.ts';
import { Engine } from './containers/engine.ts';
import { checkLikeOfficial } from './containers/official-image.ts';
import { example } from './documented-shell.ts';
import { checkManifests } from './manifests.ts';

const MANIFEST = new URL('../../../apps/server/container/kubernetes.yaml', import.meta.url);

/** Builds the image and the archive, and follows the manual's commands for them under a real container engine. */
export const containersSuite: Suite = {
  name: 'containers',
  tag: 'release',
  timeoutMinutes: 45,
  obstacle: whyNoNamespaces,
  async run(report) {
    await report.check('docker-compose.yml and kubernetes.yaml fit their schemas', () =>
      checkManifests(readFileSync(MANIFEST, 'utf8')),
    );
    const engine = await Engine.start();
    await addBaseImages(engine);
    await engine.build(example('guide/install.md', 'docker build'));
    const browser = await startChromium(await engine.browserFlag([8080, 8180]));
    for (const check of [checkCompose, checkDockerRun, checkArchive, checkLikeOfficial])
      await check(report, engine, browser).finally(() => engine.clear());
  },
};
