/** What can be said of any page without knowing it: that everybody can use it, in every language, at every width. */
import axe, { type Result } from 'axe-core';
import type { Page } from 'playwright-core';

const options = {
  // Otherwise axe also computes a selector for every element that passes.
  resultTypes: ['violations'],
  runOnly: { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] },
};

/** Faults against WCAG 2.2 A and AA, each with the elements it is about. `exclude`: selectors of parts to leave out. */
export const barriersOn = async (page: Page, exclude: string[] = []): Promise<string[]> => {
  // By the debugger: the page itself may load no foreign script.
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
  const violations = await page.evaluate<Result[]>(
    `axe.run(${JSON.stringify({ exclude })}, ${JSON.stringify(options)}).then(({ violations }) => violations)`,
  );
  return violations.map(
    ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`,
  );
};

/** Whatever names a thing or a deed; names of people and records are marked as not to be translated. */
const named = 'h1, h2, h3, th, label, button, [role=tab], [role=alert], [role=status], nav a, legend';

/** What the strange language has left as it was, also where only a machine reads it out. */
export const untranslatedOn = async (page: Page): Promise<string[]> => {
  const seen = await page
    .locator(named)
    .evaluateAll((elements) =>
      elements
        .filter(
          (element) =>
            element.closest('[translate=no]') === null &&
            element.querySelector('[translate=no]') === null &&
            element.checkVisibility(),
        )
        .map((element) => element.textContent ?? ''),
    );
  // What a bar is of stands in its record; what is hidden is heard by nobody.
  const heard = await page
    .locator('[placeholder], [aria-label]:not([role=progressbar], [aria-hidden=true])')
    .evaluateAll((elements) =>
      elements
        .filter((element) => element.closest('[translate=no], article') === null && element.checkVisibility())
        .map((element) => element.getAttribute('placeholder') ?? element.getAttribute('aria-label') ?? ''),
    );
  return [...seen, ...heard].filter((text) => /[a-z]{3}/i.test(text) && !text.includes('⟦'));
};

/** As much of an element of the page as is looked at here. */
type Box = {
  textContent: string | null;
  clientWidth: number;
  scrollWidth: number;
  parentElement: Box | null;
  ownerDocument: { defaultView: { getComputedStyle: (box: Box) => { overflowX: string } } };
};

/** Words of controls and states that are cut off, and controls beside the window where nobody can scroll to them. */
export const clippedOn = (page: Page): Promise<string[]> =>
  page
    .locator('button, a, label, th, [role=tab], .mantine-Badge-root:not([title]), input, textarea')
    .evaluateAll((elements) => {
      const within = elements[0]?.ownerDocument.documentElement.clientWidth ?? 0;
      const overflows = (box: Box): string => box.ownerDocument.defaultView.getComputedStyle(box).overflowX;
      const isCut = (element: Box): boolean =>
        (element.textContent ?? '') !== '' &&
        /hidden|clip/.test(overflows(element)) &&
        element.clientWidth > 1 &&
        element.scrollWidth > element.clientWidth + 1;
      const scrolls = (element: Box | null): boolean =>
        element !== null && (/auto|scroll/.test(overflows(element)) || scrolls(element.parentElement));
      return elements
        .filter(
          (element) => element.checkVisibility({ visibilityProperty: true }) && !element.matches('.skip'),
        )
        .flatMap((element) => {
          const { left, right, width } = element.getBoundingClientRect();
          const isOutside = width > 1 && (left < -1 || right > within + 1) && !scrolls(element.parentElement);
          const isShort =
            !element.matches('input, textarea') && [element, ...element.querySelectorAll('*')].some(isCut);
          const what = (element.textContent || element.getAttribute('aria-label') || element.tagName).slice(
            0,
            60,
          );
          return [...(isOutside ? [`outside: ${what}`] : []), ...(isShort ? [`cut off: ${what}`] : [])];
        });
    });

/** By how many pixels the page is wider than its window. */
export const overflowOf = (page: Page): Promise<number> =>
  page.locator('html').evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
