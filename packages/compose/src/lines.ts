/** Joins the lines that are not empty, so that a missing value leaves no gap. */
export const lines = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join('\n');

/** As `lines`, with an empty line between the parts. */
export const paragraphs = (...all: (string | false | undefined)[]): string =>
  all.filter(Boolean).join('\n\n');
