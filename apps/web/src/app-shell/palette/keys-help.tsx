import { Fragment } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Checkbox } from '../../shared/ui/controls/field.tsx';
import { chooseLetterKeys, useLetterKeys } from '../../shared/ui/keyboard/letter-keys.ts';
import { Dialog, DialogActions } from '../../shared/ui/overlays/dialog.tsx';
import { PAGES } from '../pages.ts';
import { usePaletteTexts } from './en.ts';
import css from './palette.module.css';

/** Lists all keyboard shortcuts by page. */
export function KeysHelp({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  const tPalette = usePaletteTexts();
  const areLettersOn = useLetterKeys();
  const pages = PAGES.flatMap(({ letter, name }) =>
    letter === undefined ? [] : [[`G ${letter}`, t(name)] as const],
  );
  const groups: readonly (readonly [string, readonly (readonly [string, string])[]])[] = [
    [
      tPalette('keys.everywhere'),
      [
        ['Ctrl+K', tPalette('keys.palette')],
        ['?', tPalette('keys.help')],
        ['.', tPalette('keys.motion')],
        ['Esc', tPalette('keys.close')],
        ...pages,
      ],
    ],
    [
      tPalette('keys.tree'),
      [
        ['← → ↑ ↓', tPalette('keys.walk')],
        ['Enter', tPalette('keys.edit')],
        ['Space', tPalette('keys.select')],
        ['Insert', tPalette('keys.create')],
        ['Del', tPalette('keys.delete')],
        ['F2', tPalette('keys.rename')],
        ['Shift+F10', tPalette('keys.menu')],
        ['/', tPalette('keys.filter')],
        ['F6', tPalette('keys.pane')],
        ['A–Z', tPalette('keys.type')],
      ],
    ],
    [
      tPalette('keys.table'),
      [
        ['← →', tPalette('keys.cell')],
        ['Enter', tPalette('keys.keep')],
        ['Esc', tPalette('keys.discard')],
        ['Ctrl+C', tPalette('keys.copy')],
        ['Ctrl+Z', tPalette('keys.revert')],
        ['Ctrl+S', tPalette('keys.save')],
      ],
    ],
    [
      tPalette('keys.editor'),
      [
        ['Tab', tPalette('keys.indent')],
        ['Ctrl+S', tPalette('keys.review')],
        ['Ctrl+Enter', tPalette('keys.send')],
      ],
    ],
    [
      tPalette('keys.lists'),
      [
        ['/', tPalette('keys.search')],
        ['↑ ↓', tPalette('keys.row')],
        ['Enter', tPalette('keys.open')],
      ],
    ],
    [tPalette('keys.failover'), [['← →', tPalette('keys.step')]]],
    [
      tPalette('keys.drawing'),
      [
        ['← → ↑ ↓', tPalette('keys.walk')],
        ['Enter', tPalette('keys.openNode')],
        ['L', tPalette('keys.asList')],
      ],
    ],
  ];
  return (
    <Dialog title={tPalette('keys.title')} onClose={onClose}>
      <div className={css.help}>
        {groups.map(([title, keys]) => (
          <section key={title}>
            <h3 className="label">{title}</h3>
            <dl>
              {keys.map(([key, does]) => (
                <Fragment key={key}>
                  <dt>
                    <kbd className={css.keys}>{key}</kbd>
                  </dt>
                  <dd>{does}</dd>
                </Fragment>
              ))}
            </dl>
          </section>
        ))}
      </div>
      <Checkbox className={css.letters} checked={areLettersOn} onCheck={chooseLetterKeys}>
        <span>{tPalette('keys.letters')}</span>
      </Checkbox>
      <DialogActions onClose={onClose} />
    </Dialog>
  );
}
