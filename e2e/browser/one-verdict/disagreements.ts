import type { Locator, Page } from '@playwright/test';
import type { Finding, HealthView } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';
import { visit } from '../page-walk.ts';

type Level = 'now' | 'soon';

const REGISTRY = 'discovery:/services';
/** These parts have colors for other reasons: they show what happened earlier, or they warn of a dangerous action. */
const IGNORED =
  '[aria-label="Important events"], [aria-label="Changes"], footer, [data-testid=stop], main button:not([aria-expanded])';

/** Returns the level of each text or icon in these parts that has the color of a level, with its text. */
function coloredIn(parts: Locator): Promise<{ level: Level; text: string }[]> {
  return parts.evaluateAll((roots, ignored) => {
    const probe = document.body.appendChild(document.createElement('span'));
    const levels = new Map<string, Level>();
    for (const [level, name] of [
      ['now', '--down-ink'],
      ['soon', '--warn-ink'],
    ] as const) {
      probe.style.color = `var(${name})`;
      levels.set(getComputedStyle(probe).color, level);
    }
    probe.remove();
    return roots
      .flatMap((root) => [root, ...root.querySelectorAll('*')])
      .filter((each) => each.checkVisibility() && each.closest(`${ignored}, .unseen`) === null)
      .flatMap((each) => {
        const { color, backgroundColor } = getComputedStyle(each);
        const hasText = [...each.childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
        const level =
          levels.get(backgroundColor) ?? (hasText || each.tagName === 'svg' ? levels.get(color) : undefined);
        return level === undefined
          ? []
          : { level, text: each.textContent || each.parentElement?.textContent || '' };
      });
  }, IGNORED);
}

const worstOf = (findings: readonly Finding[]): Level | undefined =>
  (['now', 'soon'] as const).find((level) => findings.some((each) => each.level === level));

/** A part of a page that reports some findings, and so must have the color of the worst one and no other. */
type Report = readonly [name: string, part: Locator, findings: readonly Finding[]];

/** Returns the pages with their reports. `whole` is the part in which no color may appear without a finding. */
function pagesOf(page: Page, { findings, areas = {} }: HealthView) {
  const causes = findings.filter(({ symptomOf }) => symptomOf === undefined);
  const ofRegistry = findings.filter(({ subject }) => subject.application === REGISTRY);
  const ofMembers = causes.filter(({ subject }) => subject.kind === 'member');
  const rowsIn = (part: Locator, listed: readonly Finding[]): Report[] =>
    listed.map(({ rule }) => [
      rule,
      part.locator(`[data-rule="${rule}"]`),
      listed.filter((each) => each.rule === rule),
    ]);
  const tiles = [...new Set(Object.values(areas))].map(
    (area): Report => [
      `${area} tile`,
      page.getByTestId(`tile-${area}`),
      findings.filter(({ rule }) => areas[rule] === area),
    ],
  );
  const main = page.getByRole('main');
  const topBar: Report = ['top bar', page.locator('p:has(> [data-testid=verdict])'), ofMembers];
  const pages: { address: string; reports: Report[]; whole?: Locator }[] = [
    {
      address: '/health',
      reports: [
        ...rowsIn(
          main,
          causes.filter(({ level }) => level !== 'advice'),
        ),
        ...tiles,
        topBar,
        ['menu', page.getByRole('navigation', { name: 'Pages', exact: true }), causes],
      ],
    },
    {
      address: '',
      reports: rowsIn(
        main,
        causes.filter(({ level }) => level !== 'advice'),
      ),
    },
    {
      address: '/applications',
      reports: [
        ['list', page.getByTestId('application-list'), ofRegistry],
        ['tabs', page.getByRole('navigation', { name: 'Applications tabs' }), ofRegistry],
      ],
    },
    { address: `/applications?app=${REGISTRY}`, reports: [['page', main, ofRegistry]] },
    { address: '/ensemble', reports: [topBar] },
    { address: '/failover', reports: [topBar], whole: page.locator('main h1') },
  ];
  return pages;
}

async function metricDisagreements(api: DashboardClient, { findings }: HealthView): Promise<string[]> {
  const lines = (await api.text('/metrics')).split('\n');
  const label = (line: string, name: string): string | undefined =>
    new RegExp(`${name}="([^"]*)"`).exec(line)?.[1];
  const samples = (name: string): string[] => lines.filter((line) => new RegExp(`^${name}[{ ]`).test(line));
  const numberIn = (line = ''): number => Number(line.split(' ').at(-1));
  const listed = (all: string[]): string => [...new Set(all)].sort().join();
  const causes = findings.filter(({ symptomOf }) => symptomOf === undefined);
  const pairs = [
    [
      listed(samples('vivarium_finding').map((line) => `${label(line, 'rule')} ${label(line, 'level')}`)),
      listed(findings.map(({ rule, level }) => `${rule} ${level}`)),
    ],
    ...samples('vivarium_findings').map((line) => [
      numberIn(line),
      causes.filter(({ level }) => level === label(line, 'level')).length,
    ]),
    [numberIn(samples('vivarium_healthy')[0]) === 0, worstOf(causes) !== undefined],
  ];
  return pairs.flatMap(([metric, health]) =>
    metric === health ? [] : `/metrics has ${metric}, Health has ${health}`,
  );
}

/** Visits the pages and reads the metrics. Returns each place that shows another level than Health's findings have. */
export async function disagreements(page: Page, api: DashboardClient): Promise<string[]> {
  const health = await api.get<HealthView>('/api/health');
  const found = await metricDisagreements(api, health);
  for (const { address, reports, whole = page.locator('body') } of pagesOf(page, health)) {
    await visit(page, `/c/shop${address}`);
    for (const [name, part, findings] of reports) {
      const shown = [...new Set((await coloredIn(part)).map(({ level }) => level))].join() || 'nothing';
      const expected = worstOf(findings) ?? 'nothing';
      if (shown !== expected)
        found.push(`${address || 'Overview'}, ${name}: shows ${shown}, Health has ${expected}`);
    }
    for (const { level, text } of await coloredIn(whole))
      if (!health.findings.some((each) => each.level === level))
        found.push(
          `${address || 'Overview'}: "${text.slice(0, 80)}" is colored as ${level} without such a finding`,
        );
  }
  return [...new Set(found)];
}
