import { startChromium } from '../../../harness/chromium.ts';
import { whyNoNamespaces } from '../../../harness/network.ts';
import { isRelease } from '../../form.ts';
import type { Suite } from '../../report.ts';
import { runKills } from './kills/run-kills.ts';
import { sentenceRows } from './sentences/rows.ts';
import { COMMON_SET_UPS, POD_SET_UPS, SHORT_FORM, SHORT_FORM_OF_PODS } from './set-ups.ts';
import { runRows, runTable } from './table.ts';

/** Causes faults on Apache's members, and compares what Vivarium says with what they do. */
export const failoverSuite: Suite = {
  name: 'failover',
  tag: 'ci',
  obstacle: async () => (isRelease ? whyNoNamespaces() : null),
  async run(report) {
    const browser = await startChromium();
    if (isRelease) await runRows(report, sentenceRows(browser), 0);
    await runKills(report, browser);
    await browser.close();
  },
};

/** The part of `failover` that grades what people read on the deployments that most of them have. */
export const commonSetUpsSuite: Suite = {
  name: 'common set-ups',
  tag: 'ci',
  obstacle: whyNoNamespaces,
  run: (report) => (isRelease ? runTable(report, COMMON_SET_UPS, 2) : runTable(report, SHORT_FORM, 0)),
};

/** The same for pods that are watched in several ways at once, also while the network or DNS fails. */
export const podsSuite: Suite = {
  name: 'pods',
  tag: 'ci',
  obstacle: whyNoNamespaces,
  run: (report) => (isRelease ? runTable(report, POD_SET_UPS, 2) : runTable(report, SHORT_FORM_OF_PODS, 0)),
};
