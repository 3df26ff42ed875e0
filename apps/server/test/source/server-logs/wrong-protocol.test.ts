import { englishReason } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';

it.each([
  ['\x16\x03\x01\x02', 'speaks TLS', { kind: 'wrong-protocol', sent: 'tls' }],
  ['GET ', 'speaks HTTP', { kind: 'wrong-protocol', sent: 'text' }],
  ['help', 'no four-letter command', { kind: 'wrong-protocol', sent: 'text' }],
  ['\x00\x20\x00\x00', '2097152 bytes exceeds jute.maxbuffer', { kind: 'oversized-request' }],
])("our server's log says what a connection that begins with %j has sent", (first, words, event) => {
  const bytes = Buffer.from(first, 'latin1').readInt32BE();
  const reason = englishReason({ code: 'frameTooLong', bytes, maxBytes: 1_048_575 });
  expect(reason).toContain(words);
  const [report] = readLogText(`INFO closing the connection from 10.0.0.7:38379: ${reason}`);
  expect(report?.problems).toMatchObject([{ event: { ...event, client: '10.0.0.7' } }]);
});
