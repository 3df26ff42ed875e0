import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  moreSoon: ({ n }) => `${formatInteger(n)} more ${Number(n) === 1 ? 'needs' : 'need'} it soon.`,
  muted: ({ n }) => `${plural(n, 'finding is', 'findings are')} muted.`,
  checkedAt: ({ time }) => `as of ${time}`,
  check: 'Check now',
  checking: 'Checking…',
  checked: 'The checks have run',

  findings: 'Findings',
  order: 'worst first',
  show: 'Findings to show',
  'show.open': ({ n }) => `Open ${formatInteger(n)}`,
  'show.muted': ({ n }) => `Muted ${formatInteger(n)}`,
  'column.consequence': 'Consequence',
  'column.fix': 'Fix',
  since: ({ time }) => `seen since ${time}`,
  due: ({ time }) => `limit at ${time} (estimate)`,
  source: ({ source }) => `Source: ${source}`,
  symptoms: 'Related findings',
  'symptoms.held': 'Follow the fix above first. Whatever remains is then listed with a fix of its own.',
  parts: 'Includes',
  'advice.eachMember': 'each member',
  'advice.also': ({ names }) => `similar on ${names}`,
  'none.muted': 'No finding is muted.',

  explain: 'Explain log lines',
  'explain.lines': 'Lines of a server log',
  'explain.hint': 'Paste lines of a server log,\nwith the stack trace',
  'explain.submit': 'Explain',
  'explain.private': 'The text is neither stored nor logged.',
  'explain.tooLong': ({ n }) =>
    `The text has more than ${formatInteger(n)} characters. Keep only the lines around the error.`,
  'explain.none': ({ n }) =>
    `No known cause in ${plural(n, 'log entry', 'log entries')}. That does not prove that the server is well: paste its WARN and ERROR lines with their stack traces.`,
  'explain.over': 'Later lines show that the server got past this.',

  unchecked: 'Could not be checked',
  'unchecked.onSettings': 'These checks need a setting or the tap.',
  'unchecked.reasons': 'All reasons',
  pending: 'Not confirmed yet',
  passed: 'Passed',
  'passed.none': 'No check has passed yet.',
  script: 'The same checks in a script:',
  coverage: 'Coverage',
  'coverage.read': ({ time }) => `read at ${time}`,
  'coverage.tree': 'Tree',
  'coverage.applications': 'Applications',
  'coverage.recipe-search': 'Locks and queues',
  'coverage.tree-trends': 'Growth of znodes',
  'coverage.owners': 'Owners of ephemeral znodes',
  'coverage.comparison of members': 'Comparison of members',
  'coverage.server logs': 'Server logs',
  'column.finding': 'Finding',
  'column.evidence': 'Evidence',
} satisfies Catalogue;

export const useHealthTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
