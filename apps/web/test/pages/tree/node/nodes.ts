import type { NodeView, StatView } from '@vivarium/contract';
import { base64OfBytes, bytesOfText } from '../../../../src/shared/http/bytes.ts';

export const base64 = (text: string): string => base64OfBytes(bytesOfText(text));

/** Returns the znode /a. Its versions and zxids all differ, so that a test notices if they are confused. */
export function nodeOf(text: string, version = 3, stat: Partial<StatView> = {}): NodeView {
  return {
    path: '/a',
    kindKnown: true,
    data: base64(text),
    stat: {
      czxid: '0x5',
      mzxid: `0x2${version}`,
      pzxid: '0x6',
      ctimeMs: 10,
      mtimeMs: 20,
      version,
      cversion: 2,
      aversion: 1,
      ephemeralOwner: '0x0',
      dataLength: bytesOfText(text).length,
      numChildren: 0,
      ...stat,
    },
    acl: [{ scheme: 'world', id: 'anyone', perms: 31 }],
    aclFault: null,
    readAtMs: 0,
  };
}
