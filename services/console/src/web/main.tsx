import '@mantine/core/styles.css';
import './app/console.css';
// Only the pieces a page needs are fetched, and only where the machine has no Chinese font of its own.
import '@fontsource-variable/noto-sans-sc/wght.css';
import { MantineProvider } from '@mantine/core';
import { QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { setNonce } from 'get-nonce';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { queryClient } from './api/reporting.ts';
import { router } from './app/router.tsx';
import { cssVariables, theme } from './app/theme.ts';
import { loadLang, onLangChange, preferredLang } from './i18n/lang.ts';

const root = document.getElementById('root');
if (root === null) throw new Error('the page has no place for the console');

/** Styles that Mantine writes into the page are allowed by it. */
const nonce = document.querySelector<HTMLMetaElement>('meta[name=csp-nonce]')?.content ?? '';
// A dialog that holds the page behind it still writes a style of its own.
setNonce(nonce);

// Chromium keeps the boxes it has drawn for words whose font had not come yet, until their font is described anew: by a
// feature no font of ours has.
let drawn = 0;
const drawAgain = (): void => {
  drawn += 1;
  document.body.style.fontFeatureSettings = `"ss20" ${drawn}`;
};
document.fonts.addEventListener('loadingdone', () => {
  drawAgain();
  // Some words are still drawn by the old font at that moment.
  setTimeout(drawAgain, 500);
});

const app = (
  <StrictMode>
    <MantineProvider
      theme={theme}
      cssVariablesResolver={cssVariables}
      defaultColorScheme="auto"
      getStyleNonce={() => nonce}
    >
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </MantineProvider>
  </StrictMode>
);

// Not a top-level await, which would split the entry into many chunks that compress worse.
void loadLang(preferredLang()).then(() => {
  // Responses contain translated errors and findings.
  onLangChange(() => void queryClient.invalidateQueries());

  createRoot(root).render(app);
});
