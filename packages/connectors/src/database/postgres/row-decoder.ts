import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import { postgresEncodings, recodedRows } from '../encoding/recoded.ts';
import type { ReadSpec, RowBatch } from '../ports.ts';
import { decodeCopy } from './copy-text/decode.ts';
import { textRows } from './session.ts';

type RowDecoder = {
  /** The database is SQL_ASCII, and must be read with that client encoding. */
  raw: boolean;
  decode: (
    copied: Parameters<typeof decodeCopy>[0],
    spec: Pick<ReadSpec, 'table' | 'columns' | 'merge'>,
  ) => AsyncIterable<RowBatch>;
};

/** Chooses how COPY output is decoded, from the database's encoding and the plan's settings. */
export const rowDecoder = async (client: pg.Client, settings: TextSettings): Promise<RowDecoder> => {
  const server = (await textRows(client, 'SHOW server_encoding'))[0]?.[0];
  const raw = server === 'SQL_ASCII';
  const encodings = postgresEncodings(server, settings);
  const rawEncoding = encodings ? 'latin1' : (settings.encoding ?? 'utf-8');
  return {
    raw,
    decode: (copied, spec) => {
      const batches = decodeCopy(copied, raw ? rawEncoding : 'utf-8');
      return encodings ? recodedRows(batches, spec, encodings) : batches;
    },
  };
};
