import { Readable, type Writable } from 'node:stream';
import type { Program } from './port.ts';

/** Writes a program to a shell's standard input, and closes that. */
export const sendProgram = (program: Program, stdin: Writable, onError: (error: Error) => void): void => {
  Readable.from(program)
    .once('error', (error) => {
      onError(error);
      stdin.end();
    })
    .pipe(stdin);
};
