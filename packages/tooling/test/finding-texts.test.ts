import { expect, it } from 'vitest';
import { files, text } from './sources.ts';

/** The texts of Health with its alerts, of `vivarium open`, and of applications. */
const FOLDERS = ['apps/server/src/health', 'packages/backups/src/examine', 'packages/applications/src'];
/** The steps of a change of the members, which the user has asked for. */
const ON_REQUEST = /\/health\/membership\b/;
/** Comments, the titles of the manual's procedures, and what reviews of a write or a restore say about znodes. */
const OTHER_TEXTS =
  /^\s*(?:\/\/|\/?\*).*|const PROCEDURES\b[^;]*|\b(?:oldTree|is|ifDeleted|ifChanged):\s*(['"`]).*?\1/gm;

/** An order to stop, start, move or restore something. "Do not restart" is a warning, and does not match. */
const ORDERS = {
  en: /\b(?:Start|Stop|Restart|Reboot|Kill|Move|Restore) |(?:[,;] (?:and |or |so |then )?|\b(?:Then|Otherwise|First) )(?:start|stop|restart|reboot|kill|move|restore) /,
  zh: /(?:['`。；]|请|再|先|并|或|然后|否则)(?:尽快|同时|单独|重新)?(?<!(?:无法|就会)[^，。]*)(?:启动|另启|重启|停止|移动|恢复)(?![前后时以会]|可用|失败|[^，。]*(?:之前|都))/,
};
const LANGUAGES = ['en', 'zh'] as const;

function linesIn(language: string): string[] {
  return files
    .filter((file) => FOLDERS.some((folder) => file.startsWith(`${folder}/`)))
    .filter((file) => new RegExp(`\\b${language}\\.ts$`).test(file) && !ON_REQUEST.test(file))
    .flatMap((file) =>
      text(file)
        .replace(OTHER_TEXTS, '')
        .split('\n')
        .map((line) => `${file}: ${line.trim()}`),
    );
}

it.each(LANGUAGES)('has no finding in %s that says to stop, start, move or restore something', (language) => {
  const lines = linesIn(language);
  expect(lines.filter((line) => /\bfix:/.test(line)).length).toBeGreaterThan(100);
  expect(lines.filter((line) => ORDERS[language].test(line))).toEqual([]);
});

it.each([
  ['en', 'Start the brokers.', true],
  ['en', 'Search the logs, and restore those rows.', true],
  ['en', 'Do not restart this member.', false],
  ['zh', '请尽快启动 broker。', true],
  ['zh', '请查看日志，然后重启该成员。', true],
  ['zh', '先不要重启该成员。', false],
] as const)('tells an order from a warning in %s: %s', (language, sentence, isOrder) => {
  expect(ORDERS[language].test(sentence)).toBe(isOrder);
});
