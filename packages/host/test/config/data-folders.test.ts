import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWarnings } from '../../src/config/data-folders.ts';

const warningsFor = (text: string): string[] =>
  folderWarnings(Buffer.from(text).toString('latin1'), 'zoo.cfg');

describe.each(['dataDir', 'dataLogDir'])('%s in zoo.cfg', (key) => {
  it.each([
    ['D:\\zookeeper\\data', 'a backslash starts an escape sequence', 'D:zookeeperdata'],
    ['/srv/zk\\data', 'a backslash starts an escape sequence', '/srv/zkdata'],
    ['"/srv/zk"', 'quotes are part of the path', '"/srv/zk"'],
    ["'/srv/zk'", 'quotes are part of the path', "'/srv/zk'"],
    ['../data', 'the path is relative to the working directory', '../data'],
  ])('gets a warning with the real folder for %s', (written, cause, folder) => {
    expect(warningsFor(`tickTime=2000\r\n${key} = ${written} \r\n`)).toEqual([
      expect.stringContaining(
        `zoo.cfg line 2: ${key} = ${written}: ${cause}, so the directory is ${resolve(folder)};`,
      ),
    ]);
  });

  it('gets a warning for curly quotes', () => {
    expect(warningsFor(`${key}=“/srv/zk”`)).toEqual([expect.stringContaining('quotes are part of the path')]);
  });

  it.each(['/srv/zk', '/srv/a\\\\b', '/srv/\\u6570\\u636e', '/srv/a\\ b\\:c', "/srv/o'brien/zk"])(
    'gets no warning for %s, whatever an earlier line says',
    (written) => expect(warningsFor(`${key}=old\n${key}=${written}\n`)).toEqual([]),
  );
});
