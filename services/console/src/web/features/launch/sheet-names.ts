/** A plan knows a sheet by its file's name, which changes a little whenever the sheet is exported or saved again. */

const extension = /\.[^.]+$/;
/** Dates, counters and the words that people add to a copy. */
const decorations = /[\s\d_()（）.-]|副本|修正|更正|修改|最终|版|\b(copy|final|v\d+)\b/gi;

export const baseName = (file: string): string => file.replace(extension, '');

const stemOf = (name: string): string => name.replaceAll(decorations, '');

/** The name to store each file under: `客户(1).xlsx` replaces the known `客户`, unless something else could be meant too. */
export const storedNames = (files: readonly string[], known: readonly string[]): string[] =>
  files.map((file) => {
    const stem = stemOf(baseName(file));
    const [match, another] = [...new Set(known)].filter((name) => stemOf(name) === stem);
    const isAlone = files.filter((one) => stemOf(baseName(one)) === stem).length === 1;
    return stem && match && !another && isAlone ? `${match}${extension.exec(file)?.[0] ?? ''}` : file;
  });
