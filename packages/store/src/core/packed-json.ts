/** For large values that are never queried. */
import { gunzipSync, gzipSync } from 'node:zlib';

export const packJson = (value: unknown): Buffer => gzipSync(JSON.stringify(value));

export const unpackJson = <T>(gzip: Buffer): T => JSON.parse(gunzipSync(gzip).toString());
