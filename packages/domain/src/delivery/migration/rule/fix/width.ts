/** Full-width forms are 0xFEE0 above their ASCII counterparts. */
const full = /[\uff01-\uff5e\u3000]/g;
const digitsAndLetters = /[\uff10-\uff19\uff21-\uff3a\uff41-\uff5a]/g;
const beyondWidth = /[^\x20-\x7e\uff01-\uff5e\u3000]/;
const anyFull = /[\uff01-\uff5e\u3000]/;

const narrow = (text: string): string =>
  text === '\u3000' ? ' ' : String.fromCharCode(text.charCodeAt(0) - 0xfee0);

/**
 * Converts full-width digits and letters to ASCII. Punctuation (，（）－．) and the wide space are converted only
 * if the text is entirely full-width forms and ASCII, as in a code or date; in prose they are correct.
 */
export const halfWidth = (text: string): string => {
  if (!anyFull.test(text)) return text;
  return text.replace(beyondWidth.test(text) ? digitsAndLetters : full, narrow);
};
