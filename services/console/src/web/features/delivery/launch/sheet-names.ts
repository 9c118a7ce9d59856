/** A plan knows a sheet by its file's name, which changes a little whenever the sheet is exported or saved again. */

const extension = /\.[^.]+$/;
/** Dates, counters and the words that people add to a copy. */
const decorations = /[\s\d_()（）.-]|副本|修正|更正|修改|最终|版|\b(copy|final|v\d+)\b/gi;

export const baseName = (file: string): string => file.replace(extension, '');

const stemOf = (name: string): string => name.replaceAll(decorations, '');

const undated = (name: string): string => name.replaceAll(/\d{6,}/g, '#');

/** A reused mapping follows the date in a file's name, so that the file keeps it. Returns the mapping and its file names. */
export const withNewDates = (mapping: string, known: readonly string[], files: readonly string[]) => {
  const nameOf = (old: string): string => {
    const [only, another] = files.map(baseName).filter((name) => undated(name) === undated(old));
    const isAlone = new Set(known.filter((name) => undated(name) === undated(old))).size === 1;
    return only && !another && isAlone ? only : old;
  };
  return {
    mapping: known.reduce((text, old) => text.replaceAll(old, () => nameOf(old)), mapping),
    known: known.map(nameOf),
  };
};

/** The name to store each file under: `客户(1).xlsx` replaces the known `客户`, unless something else could be meant too. */
export const storedNames = (files: readonly string[], known: readonly string[]): string[] =>
  files.map((file) => {
    const stem = stemOf(baseName(file));
    const [match, another] = [...new Set(known)].filter((name) => stemOf(name) === stem);
    const isAlone = files.filter((one) => stemOf(baseName(one)) === stem).length === 1;
    return stem && match && !another && isAlone ? `${match}${extension.exec(file)?.[0] ?? ''}` : file;
  });
