import '@fontsource-variable/instrument-sans/wght.css';
import '@fontsource-variable/spline-sans-mono/wght.css';
import '@fontsource/newsreader/latin-400-italic.css';
import './shared/styles/base.css';
import './shared/styles/tokens.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './frame/app.tsx';
import { languageAtStart, speak } from './shared/i18n/language.ts';
import { watchVersion } from './shared/stores/version.ts';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
watchVersion();
// Do not use a top-level `await` here. The translation modules import this bundle, so awaiting them would deadlock.
void speak(languageAtStart(), false).then(() =>
  createRoot(root).render(
    <StrictMode>
      <App />
    </StrictMode>,
  ),
);
