// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { tableOfClipboard } from '../../../../src/pages/tree/transfer/clipboard-table.ts';

const EXPECTED = 'conf\t"db:\n  host: a b"\nquote\t""""\nempty\t\n';

it.each([
  [
    'Calc',
    `<html><head><style>td { color: red }</style></head><body><table>\n\t<tr>\n\t\t<td>conf</td>
\t\t<td align="left">db:<br>  host: a b</td>\n\t</tr><tr><td>quote</td><td>&quot;</td></tr>
<tr><td>empty</td><td><br></td></tr></table></body></html>`,
  ],
  [
    'Excel',
    `<table>\r\n <tr>\r\n  <td style='height:15pt'>conf</td>\r\n  <td>db:<br>\r\n    <span
style='mso-spacerun:yes'>&nbsp; </span>host: a\r\n  b</td></tr><tr><td>quote</td><td>&quot;</td></tr>
<tr><td colspan=2 style='mso-ignore:colspan'>empty</td></tr></table>`,
  ],
  [
    'a word processor',
    `<table><tr><th>\n<p>conf</p>\n</th><td>\n<p>db:</p>\n<p>&nbsp;&nbsp;host: a b</p>\n</td></tr>
<tr><td>quote</td><td>"</td></tr><tr><td>empty</td><td>&nbsp;</td></tr></table>`,
  ],
])('reads the cells that %s copied', (_, html) => {
  expect(tableOfClipboard(html, 'conf\tdb:   host: a b')).toBe(EXPECTED);
});

it.each([
  ['one cell', '<table><tr><td>a=1<br>b=\t2</td></tr></table>'],
  ['a code listing', '<table><tr><td></td><td>a=\t1</td></tr></table>'],
  ['text around a table', '<p>a=1</p><table><tr><td>b</td><td>2</td></tr></table>'],
  ['no table', '<pre>a\t1</pre>'],
])('leaves %s to the plain text', (_, html) => {
  expect(tableOfClipboard(html, 'a\t1')).toBeNull();
});
