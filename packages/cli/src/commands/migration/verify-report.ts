/** Holds a copy of a report against the audit trail: by the hash of the file, or of the JSON in it. */
import { createHash } from 'node:crypto';
import { differencesOf } from '@perennial/domain/migration/report/differences';
import { canonicalize } from '@perennial/domain/signature/canonicalize';
import { call, type GlobalFlags } from '../../call.ts';
import { CliFailure, exitCode, usage } from '../../failure.ts';
import { bytesOf } from '../../files.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { at, type Json, listAt, parseJson, textAt } from '../../json.ts';
import { langOf } from '../../output/page.ts';
import { say, type Word } from '../../output/words.ts';

const sha256 = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('hex');

type Judged = { genuine: boolean; word: Word; detail: string; differences: string[] };

/** What the file says otherwise than the report on record. */
const differing = (copy: Json, document: Json): string[] =>
  differencesOf(copy, at(document, 'report') ?? null).map(
    (one) => `${one.path}: ${JSON.stringify(one.reported)}, on record ${JSON.stringify(one.recomputed)}`,
  );

const judge = (bytes: Uint8Array, copy: Json | undefined, document: Json): Judged => {
  const recorded = textAt(document, 'trail', 'recorded');
  const file = sha256(bytes);
  const none = { differences: [] };
  if (at(document, 'trail', 'brokenAt') !== undefined)
    return { ...none, genuine: false, word: 'trailBroken', detail: textAt(document, 'trail', 'why') };
  const hash = copy === undefined ? file : sha256(canonicalize(copy));
  if (recorded !== '' && hash === recorded)
    return { ...none, genuine: true, word: 'reportGenuine', detail: recorded };
  const issued = listAt(document, 'trail', 'issued').find((one) => textAt(one, 'file') === file);
  if (issued) {
    const of = [textAt(issued, 'format'), textAt(issued, 'at')].join(', ');
    return { ...none, genuine: true, word: 'reportIssued', detail: of };
  }
  const differences = copy === undefined ? [] : differing(copy, document);
  return { genuine: false, word: 'reportForged', detail: file, differences };
};

export const verifyReport = async (
  io: Io,
  flags: GlobalFlags,
  named: string | undefined,
  file: string,
): Promise<void> => {
  const bytes = await bytesOf(file, io.cwd);
  const text = Buffer.from(bytes).toString('utf8');
  const copy = text.trimStart().startsWith('{') ? parseJson(text) : undefined;
  const no = named ?? textAt(copy ?? null, 'no');
  if (no === '') throw usage(`say of which run it is: perennial migrate report M-1001 --verify ${file}`);
  const request = { method: 'GET', path: path('v1', 'migrations', no, 'report') } as const;
  const answer = await call(io, flags, 'intake', request);
  const judged = judge(bytes, copy, at(answer.json ?? null, 'document') ?? null);
  const { genuine, word, detail, differences } = judged;
  const said = `${say(langOf(io, flags), word)}: ${detail}`;
  if (flags.json) io.out(`${JSON.stringify({ no, genuine, judged: word, detail, differences })}\n`);
  else io.out(`${[said, ...differences].join('\n')}\n`);
  if (!genuine) throw new CliFailure(exitCode.other, [`${file}: ${say(langOf(io, flags), word)}`]);
};
