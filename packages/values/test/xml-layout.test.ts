import { expect, it } from 'vitest';
import { layOutXml } from '../src/index.ts';

/** Elements in which every character may matter. */
const KEPT = [
  '<a/>',
  '<a> </a>',
  `<a b='>'  c="😀"/>`,
  '<a> 值 <b><c/></b></a>',
  '<a><b/>&#32;<b/></a>',
  '<a> &own; <b/></a>',
  '<a><b/>\u00a0</a>',
  '<a> <![CDATA[]]> <b/></a>',
  '<a><![CDATA[<b> ]]></a>',
  '<a><!-- empty --></a>',
  '<a xml:space="preserve"><b><c/></b></a>',
];

it('indents any two elements, and changes nothing inside them', () => {
  const head = '\ufeff<?xml version="1.0"?><!DOCTYPE r [<!ENTITY own "😀">]>';
  for (const first of KEPT)
    for (const second of KEPT)
      for (const gap of ['', ' \t', '\n\n', '\r\n']) {
        const lines = [
          `${head}<r>`,
          `  ${first}`,
          '  <!-- c -->',
          '  <s>',
          '    <?p i?>',
          `    ${second}`,
          '  </s>',
          '</r>',
        ];
        const text = lines.map((line) => line.replace(/^ +/, '')).join(gap);
        expect(layOutXml(text)).toBe(lines.join(gap === '\r\n' ? gap : '\n'));
      }
});

it('does not format XML that is broken or nested too deeply', () => {
  for (const text of ['', '<a><b></a>', '<a>'.repeat(100_000)]) expect(layOutXml(text)).toBeNull();
});
