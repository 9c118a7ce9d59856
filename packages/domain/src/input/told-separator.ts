/** Of the line `sep=;`, which Excel writes and reads above the names, the separator; undefined for any other line. */
export const toldSeparator = (line: string): string | undefined => /^sep=([^\w\s]|\t)$/i.exec(line)?.[1];
