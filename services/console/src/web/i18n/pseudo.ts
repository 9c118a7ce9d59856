/** Pseudo-localization: accents the letters and makes the text 30% longer. */
const accents = new Map([...'aeiouAEOcn'].map((letter, i) => [letter, 'áéíóúÁÉÓçñ'.charAt(i)]));

/** A parameter that is already pseudo-localized is unwrapped first, so that it does not grow twice. */
export const pseudo = (text: string): string => {
  const plain = text.replace(/⟦([^⟦⟧]*?)·*⟧/g, '$1');
  const padding = '·'.repeat(Math.ceil(plain.length * 0.3));
  return `⟦${plain.replace(/[a-z]/gi, (letter) => accents.get(letter) ?? letter)}${padding}⟧`;
};
