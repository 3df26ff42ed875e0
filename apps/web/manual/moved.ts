/** Removed pages, each with the page that now has all its sections. That page is served at both addresses. */
export const MERGED_PAGES: Readonly<Record<string, string>> = { 'watching.html': 'tree-index.html' };

/** An old page, a new address, and the old anchors. An anchor keeps its name unless the address has a `#`. */
type Move = readonly [from: string, to: string, anchors: string];

const MOVES: readonly Move[] = [
  ['backup-reference.html', '#corrupt-data-directories', 'damaged-data-folders corrupt-data-folders'],
  ['backup-reference.html', '#the-restored-directory', 'the-restored-folder'],
  ['connecting.zh.html', '#有成员显示状态未知', '有成员显示未观测'],
  ['stored-formats.html', '#corrupt-and-newer-files', 'damaged-and-newer-files'],
  ['team-reference.html', '#permissions', 'rights'],
  ['contributing.html', '#end-to-end-tests', 'mutation-tests browser-tests drills real-applications'],
  ['contributing.html', '#other-additions', 'add-an-operation-of-the-protocol add-a-four-letter-command'],
  ['contributing.html', '#other-additions', 'add-a-figure-of-a-member add-a-key-to-vivariumyaml'],
  ['contributing.html', '#other-additions', 'add-a-kind-of-job add-a-view-of-a-recipe'],
  ['contributing.html', '#other-additions', 'add-an-application add-a-language'],
  ['job-reference.html', 'http-api.html', 'run-a-job-from-a-script upload-from-a-script'],
  ['observer.html', '#the-state-of-a-member', 'addresses-that-change limits'],
  ['observer.html', '#failovers', 'what-history-adds the-clients-after-an-outage bounds-of-a-write-outage'],
  ['operations.html', '#replacing-a-member', 'at-the-same-address at-a-new-address'],
  ['protocol.html', '#where-to-find-the-details', '1-client-connection 2-paths-acls-auth'],
  ['protocol.html', '#where-to-find-the-details', '3-watches 4-stat-and-tree'],
  ['protocol.html', '#where-to-find-the-details', '5-multi-and-multiread 6-sessions-and-server-behaviour'],
  [
    'protocol.html',
    '#where-to-find-the-details',
    '7-transactions-log-and-snapshot-files 8-four-letter-commands-adminserver-scripts',
  ],
  [
    'protocol.html',
    '#where-to-find-the-details',
    '9-leader-election-election-port 10-leader-and-learner-quorum-port',
  ],
  [
    'protocol.html',
    '#where-to-find-the-details',
    '11-zoocfg-and-membership 12-what-changed-between-38-and-39',
  ],
  ['server.html', '#start-an-ensemble', 'follow-a-zookeeper-tutorial'],
  ['dashboard.html', 'running.html', 'start-and-stop start-an-ensemble-for-development'],
  ['dashboard.html', 'running.html', 'several-ensembles data-directory'],
  ['dashboard.html', 'tree-index.html#when-the-watch-falls-behind', 'slow-links-and-busy-ensembles'],
  ['dashboard.zh.html', 'running.zh.html', '启动和停止 启动开发用的集群 多个集群 数据目录'],
  ['dashboard.zh.html', 'tree-index.html#when-the-watch-falls-behind', '网络慢或集群繁忙时'],
  ['pages.html', 'running.html', 'get-around overview the-demo'],
  ['pages.html', 'failovers.html#', 'failover'],
  ['pages.zh.html', 'running.zh.html', '基本操作 概览 演示'],
  ['pages.zh.html', 'failovers.zh.html#', '故障切换'],
];

/** Returns a hidden link for each section that has left a page. manual.js follows the one that the URL names. */
export function renderMovedLinks(address: string): string {
  return MOVES.filter(([from]) => from === address)
    .flatMap(([, to, anchors]) =>
      anchors.split(' ').map((anchor) => {
        const target = to.includes('#') ? to : `${to}#${anchor}`;
        return `<a href="${encodeURI(target)}" id="${anchor}" class="moved" hidden></a>`;
      }),
    )
    .join('');
}
