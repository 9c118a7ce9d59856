/** Finds what a Chinese screen must not show: ids in place of names, and English sentences that no user typed. */
import type { Page } from 'playwright-core';

/** Runs in the page. Code, such as SQL or an id that is labelled as one, is shown as it is. */
const visibleTexts = `(() => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [...document.querySelectorAll('input[role=combobox]')].map((input) => input.value);
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement;
    if (parent.checkVisibility() && !parent.closest('code, pre, textarea')) texts.push(walker.currentNode.data.trim());
  }
  return texts;
})()`;

const sentence = /[A-Za-z]+(?:,? [a-z]+){2,}/g;

/** `typed`: all text that the test's users have entered. */
export const idsAndEnglishOn = async (
  page: Page,
  ids: ReadonlySet<string>,
  typed = '',
): Promise<string[]> => {
  const texts = new Set(await page.evaluate<string[]>(visibleTexts));
  return [...texts].flatMap((text) => {
    const phrases = text.match(sentence) ?? [];
    if (phrases.some((phrase) => !typed.includes(phrase))) return `English: ${text.slice(0, 120)}`;
    // An id may be an ordinary word, or a part of an address.
    const words =
      text.match(/[\w@./-]+(?: [\w@./-]+)*/g)?.flatMap((run) => (run.includes('-') ? run.split(' ') : run)) ??
      [];
    return words.some((word) => ids.has(word)) ? `id: ${text.slice(0, 120)}` : [];
  });
};
