import { describe, expect, it } from 'vitest';
import { resolvedPath } from '../../../../src/pages/tree/node/typed-paths.ts';
import { pastedPath, resolvePath } from '../../../../src/pages/tree/workbench/pasted-path.ts';

async function opened(text: string, ...existing: string[]): Promise<string | null> {
  const pasted = pastedPath(text);
  return pasted && resolvePath(pasted, async (path) => path === '/' || existing.includes(path));
}

describe('a pasted path', () => {
  it.each([...`!'()~* $`])('opens a URL with "%s" under the name that it gets when typed', async (char) => {
    const typed = `/providers/dubbo://h/x?a=1${char}2`;
    const stored = resolvedPath('/', typed);
    expect(await opened(typed, stored)).toBe(stored);
  });

  it('opens an encoded name as the tree shows it, unless a znode has exactly that name', async () => {
    const provider = '/providers/dubbo%3A%2F%2F10.0.0.7%3A20880%2Fx%3Fa%3D1';
    expect(await opened(decodeURIComponent(provider), provider)).toBe(provider);
    const [shown, stored] = ['/dubbo/shop.App$Orders', '/dubbo/shop.App%24Orders'] as const;
    expect([await opened(shown, stored), await opened(shown, stored, shown)]).toEqual([stored, shown]);
  });

  it.each([
    '/app/db',
    '  /app/db \r\n',
    '\t/app/db',
    'app/db',
    '/app/db/',
    '//app///db//',
    '"/app/db"',
    "' /app/db/ '",
    '`app/db`',
    '“/app/db”',
    '「／app／db」',
    '"/app/db",',
    '\ufeff/app\u200b/db\u00a0',
    '\u202a/app/db\u202c',
    '/ app / db',
    'app / db',
    'get /app/db',
    'get -s -w "/app/db"',
    'set /app/db /other/value',
    '[zk: localhost:2181(CONNECTED) 0] ls /app/db',
    '[zk: 10.0.0.1:2181/chroot(CONNECTED) 3] get /app/db',
    'zkCli.sh -server zk1:2181 get /app/db',
    'bin/zkCli.sh -server zk1:2181/app get /db',
    '/opt/zk/bin/zkCli.sh -server zk1:2181 get /app/db',
    'zk1:2181,zk2:2181/app/db',
    'zk1:2181, zk2:2181/app/db',
    'zk1,zk2/app/db',
    '[::1]:2181/app/db',
    'zk://zk1/app/db',
    'zookeeper.connect=zk1:2181/app/db',
    'zookeeper.connect = "zk1:2181/app/db"',
    'KeeperErrorCode = NoNode for /app/db.',
    'Error Path:/app/db Error:KeeperErrorCode = NoNode',
    '节点不存在：/app/db，请检查',
    '节点不存在:/app/db,请检查',
    '2026/01/02 10:00:00 读/写失败，路径：/app/db。',
    '路径“/app/db”不存在',
    '节点「/app/db」已删除',
    '删除节点【/app/db】失败',
    '无法读取（/app/db）！',
    '节点 /app/db 不存在',
    '读取失败：／app／db；稍后重试',
    'no such node (/app/db)',
    'WARN [/10.0.0.7:51234] NoNode for /app/db',
    'QuorumPeer(plain=/0:0:0:0:0:0:0:0:2181) 客户端 /10.0.0.7:51234 读取失败：/app/db',
    'https://zk.example/c/shop/tree?tab=acl&path=%2Fapp%2Fdb',
  ])('%j opens /app/db, whether or not that exists', async (text) => {
    expect(await opened(text, '/app', '/app/db')).toBe('/app/db');
    expect(await opened(text)).toBe('/app/db');
  });

  it.each([
    '/app/db ',
    '/app/ db',
    '/"app"',
    '/get /app',
    '/app\u200b',
    '/zk1:2181/app',
    '/a b/c.',
    '/(app)',
  ])('reaches the znode %j although a tidier name exists too', async (path) => {
    const tidier = ['/app', '/app/db', '/a b/c'];
    expect(await opened(path, path, ...tidier)).toBe(path);
    expect(await opened(path.slice(1), path, ...tidier)).toBe(path);
  });

  it.each([
    ['节点/app/db不存在', '/app/db'],
    ['2026/01/02 节点/app/db已删除，请检查', '/app/db'],
    ['路径：/app/db不存在', '/app/db'],
    ['/app/db，请检查', '/app/db'],
    ['/app/db 不存在', '/app/db'],
    ['节点不存在：/配置/数据库，请检查', '/配置/数据库'],
    ['节点/配置/数据库不存在', '/配置/数据库'],
    ['路径：/配置/数据（旧），请检查', '/配置/数据（旧）'],
    ['路径：/app/db服务。', '/app/db服务'],
    ['配置/数据库', '/配置/数据库'],
  ])('finds in %j the znode %j', async (text, path) => {
    const existing = [
      '/app',
      '/app/db',
      '/app/db服务',
      '/配置',
      '/配置/数据',
      '/配置/数据库',
      '/配置/数据（旧）',
      '/数据库',
    ];
    expect(await opened(text, ...existing)).toBe(path);
  });

  it('does not open a shorter Chinese name in place of one that is missing', async () => {
    for (const text of ['/配置/数据库', '配置/数据库', '节点不存在：/配置/数据库，请检查'])
      expect(await opened(text, '/配置', '/配置/数据', '/数据')).toBe('/配置/数据库');
  });

  it('keeps blanks inside a name, and reads the escapes that the page shows', async () => {
    expect(await opened(' my app/a b ')).toBe('/my app/a b');
    expect(await opened('get "/my app/a b"')).toBe('/my app/a b');
    expect(await opened('/db\\u{20}', '/db', '/db ')).toBe('/db ');
  });

  it('opens the root, and nothing for a blank text', async () => {
    for (const text of ['/', ' // ', 'ls /', 'ls / true', 'zk1:2181/']) expect(await opened(text)).toBe('/');
    expect(await opened(' \u200b ')).toBeNull();
  });

  it('needs no request if it is clean', async () => {
    const pasted = pastedPath('app/db/');
    expect(pasted && (await resolvePath(pasted, () => Promise.reject(new Error('asked'))))).toBe('/app/db');
  });
});
