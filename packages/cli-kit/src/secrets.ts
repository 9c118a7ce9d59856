/** Secrets are typed at a hidden prompt, or piped in one per line. They are never options. */
import { createInterface, type Interface } from 'node:readline';
import { Writable } from 'node:stream';
import { failure } from './failure.ts';
import { t } from './language.ts';

/** @throws CliFailure if the input ends first. */
export type AskSecret = (question: string) => Promise<string>;

type Input = NodeJS.ReadableStream & { isTTY?: boolean };

/** `input` is opened by the first question only; the questions themselves go to `err`, and only to a terminal. */
export const secretsFrom = (
  input: () => Input,
  err: (text: string) => void,
  columns: () => number | undefined = () => undefined,
) => {
  let reader: Interface | undefined;
  let lines: AsyncIterator<string> | undefined;
  let shown = false;
  const ask: AskSecret = async (question) => {
    const from = input();
    const terminal = from.isTTY === true;
    if (terminal && !shown) err(`${question}: `);
    if (!lines) {
      // Input is echoed only for `askLine`.
      const output = new Writable({
        write: (chunk, _encoding, done) => {
          if (shown) err(String(chunk));
          done();
        },
      });
      Object.assign(output, { columns: columns() });
      // Without a history, the up arrow cannot show an earlier secret.
      reader = createInterface({ input: from, output, terminal, historySize: 0 });
      reader.once('close', () => {
        reader = undefined;
      });
      lines = reader[Symbol.asyncIterator]();
    }
    if (shown) {
      // Editing redraws the line, so readline must know its prompt.
      reader?.setPrompt(`${question}: `);
      reader?.prompt();
    }
    const { value, done } = await lines.next();
    if (terminal && (done || !shown)) err('\n');
    if (done) throw failure(t('identity.inputEnded', { question }));
    return value;
  };
  /** Reads one line at a terminal, or all of a pipe without its final line break. */
  const askText: AskSecret = async (question) => {
    const from = input();
    if (from.isTTY === true) return ask(question);
    const chunks: Uint8Array[] = [];
    for await (const chunk of from) chunks.push(Buffer.from(chunk));
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Buffer.concat(chunks));
    return text.replace(/\r?\n$/, '');
  };
  /** Reads one line and echoes it. */
  const askLine: AskSecret = async (question) => {
    shown = true;
    try {
      return await ask(question);
    } finally {
      shown = false;
    }
  };
  /** Lets the process end. */
  return { ask, askText, askLine, close: () => reader?.close() };
};
