import { collectGarbage } from '@perennial/service-kit/collect-garbage';

/** If it were less, buffers in use would survive two collections, and then need a full one. */
const everyBytes = 8 << 20;

/**
 * Buffers lie outside the JavaScript heap, so V8 lets about 100 MB of dead ones pile up and then runs a full collection.
 * Call the result with the size of each buffer: it collects the young generation early, which takes a millisecond.
 */
export const bufferCollector = (): ((bytes: number) => void) => {
  let pending = 0;
  return (bytes) => {
    pending += bytes;
    if (pending < everyBytes) return;
    pending = 0;
    collectGarbage({ type: 'minor' });
  };
};
