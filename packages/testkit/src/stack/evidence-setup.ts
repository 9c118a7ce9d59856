/** Every test file on the shared stack: a failure keeps the servers' logs, and the histories of the file's workflows. */
import { afterAll, inject } from 'vitest';
import { keepOnFailure } from '../failure/evidence.ts';
import { saveHistories } from '../failure/histories.ts';
import { temporalAddress } from './fresh.ts';
import { saveLogs } from './start.ts';

// Those of the files that run at the same time are among them.
const startedSince = `StartTime >= '${new Date().toISOString()}'`;

afterAll(
  keepOnFailure((evidence) =>
    saveHistories(saveLogs(inject('stackDir'), evidence), temporalAddress(), startedSince),
  ),
);
