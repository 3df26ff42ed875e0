import { withWords } from '../../../../shared/i18n/language.ts';
import { lazyPart } from '../../../../shared/ui/lazy-part.tsx';
import { untilLeft } from '../plain-area.tsx';

export const CodeArea = lazyPart(async () => {
  const { CodeArea, prepareEditor } = await withWords(import('./code-area.tsx'));
  prepareEditor();
  await untilLeft();
  return CodeArea;
});
