/** Divides a run into pieces of about equal duration. Vitest's own division gives each an equal number of files. */

export type TimedFile = { path: string; seconds: number };

/** Ties go by path, so that every machine finds the same order. */
export const longestFirst = (a: TimedFile, b: TimedFile): number =>
  b.seconds - a.seconds || (a.path < b.path ? -1 : 1);

/** Gives each file, longest first, to the piece that is shortest so far. */
export const divide = <File extends TimedFile>(files: readonly File[], count: number): File[][] => {
  const pieces = Array.from({ length: count }, (): { files: File[]; seconds: number } => ({
    files: [],
    seconds: 0,
  }));
  for (const file of files.toSorted(longestFirst)) {
    const shortest = pieces.reduce((best, piece) => (piece.seconds < best.seconds ? piece : best));
    shortest.files.push(file);
    shortest.seconds += file.seconds;
  }
  return pieces.map((piece) => piece.files);
};
