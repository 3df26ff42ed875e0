import { whyNoNamespaces } from '../../../harness/network.ts';
import { isRelease } from '../../form.ts';
import type { Suite } from '../../report.ts';
import { COMMON_SET_UPS, POD_SET_UPS, SHORT_FORM, SHORT_FORM_OF_PODS } from './set-ups.ts';
import { runTable } from './table.ts';

/** Grades what people read on the deployments that most of them have, by an independent poller and writer. */
export const commonSetUpsSuite: Suite = {
  name: 'common set-ups',
  obstacle: whyNoNamespaces,
  run: (report) => (isRelease ? runTable(report, COMMON_SET_UPS, 2) : runTable(report, SHORT_FORM, 0)),
};

/** The same for pods that are watched in several ways at once, also while the network or DNS fails. */
export const podsSuite: Suite = {
  name: 'pods',
  obstacle: whyNoNamespaces,
  run: (report) => (isRelease ? runTable(report, POD_SET_UPS, 2) : runTable(report, SHORT_FORM_OF_PODS, 0)),
};
