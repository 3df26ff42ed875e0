import { randomBytes } from 'node:crypto';
import { DataFile } from './data-file.ts';

/** A secret of 32 random bytes, stored as hexadecimal text. */
export class KeyFile extends DataFile {
  /** Reads the key. If it is missing or damaged, creates and stores one. @throws StartError if it is unreadable */
  async readOrCreate(): Promise<string> {
    const text = await this.readText();
    if (text !== null && /^[0-9a-f]{64}$/.test(text)) return text;
    if (text !== null) this.setProblem('damaged');
    const key = randomBytes(32).toString('hex');
    await this.enqueue(() => this.replaceText(key, text ?? ''));
    return key;
  }
}
