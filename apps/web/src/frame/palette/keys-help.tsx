import { Fragment } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Dialog, DialogActions } from '../../shared/ui/dialog.tsx';
import { Checkbox } from '../../shared/ui/field.tsx';
import { chooseLetterKeys, useLetterKeys } from '../../shared/ui/letter-keys.ts';
import { PAGES } from '../pages.ts';
import { usePaletteTexts } from './en.ts';
import css from './palette.module.css';

/** Lists all keyboard shortcuts by page. */
export function KeysHelp({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  const pt = usePaletteTexts();
  const areLettersOn = useLetterKeys();
  const pages = PAGES.flatMap(({ letter, name }) =>
    letter === undefined ? [] : [[`G ${letter}`, t(name)] as const],
  );
  const groups: readonly (readonly [string, readonly (readonly [string, string])[]])[] = [
    [
      pt('keys.everywhere'),
      [
        ['Ctrl K', pt('keys.palette')],
        ['?', pt('keys.help')],
        ['.', pt('keys.motion')],
        ['Esc', pt('keys.close')],
        ...pages,
      ],
    ],
    [
      pt('keys.tree'),
      [
        ['← → ↑ ↓', pt('keys.walk')],
        ['Enter', pt('keys.edit')],
        ['Space', pt('keys.select')],
        ['Insert', pt('keys.create')],
        ['Del', pt('keys.delete')],
        ['F2', pt('keys.rename')],
        ['Shift F10', pt('keys.menu')],
        ['/', pt('keys.filter')],
        ['F6', pt('keys.pane')],
        ['A–Z', pt('keys.type')],
      ],
    ],
    [
      pt('keys.table'),
      [
        ['← →', pt('keys.cell')],
        ['Enter', pt('keys.keep')],
        ['Esc', pt('keys.discard')],
        ['Ctrl C', pt('keys.copy')],
        ['Ctrl Z', pt('keys.revert')],
        ['Ctrl S', pt('keys.save')],
      ],
    ],
    [
      pt('keys.editor'),
      [
        ['Tab', pt('keys.indent')],
        ['Ctrl S', pt('keys.review')],
        ['Ctrl Enter', pt('keys.send')],
      ],
    ],
    [
      pt('keys.lists'),
      [
        ['/', pt('keys.search')],
        ['↑ ↓', pt('keys.row')],
        ['Enter', pt('keys.open')],
      ],
    ],
    [pt('keys.failover'), [['← →', pt('keys.step')]]],
    [
      pt('keys.drawing'),
      [
        ['← → ↑ ↓', pt('keys.walk')],
        ['Enter', pt('keys.openNode')],
        ['L', pt('keys.asList')],
      ],
    ],
  ];
  return (
    <Dialog title={pt('keys.title')} onClose={onClose}>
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
        <span>{pt('keys.letters')}</span>
      </Checkbox>
      <DialogActions onClose={onClose} />
    </Dialog>
  );
}
