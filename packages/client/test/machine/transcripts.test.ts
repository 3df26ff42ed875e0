import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { replay } from './transcript.ts';

const folder = new URL('transcripts/', import.meta.url);

describe('the connection machine behaves as in its transcripts', () => {
  for (const file of readdirSync(folder).sort()) {
    it(file, () => {
      const text = readFileSync(new URL(file, folder), 'utf8');
      expect(replay(text)).toBe(text);
    });
  }
});
