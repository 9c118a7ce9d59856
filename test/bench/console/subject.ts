import { type Measured, runParts, type Say } from '../part.ts';
import { search } from '../search/subject.ts';
import { boardChange } from './board-change.ts';
import { firstLoad } from './first-load.ts';
import { listPages, quarterReports, yearOfAttainment } from './reads.ts';
import { reportPdf } from './report-pdf.ts';
import { startWorld } from './world.ts';

/** What people wait for in the console, with a year of tickets behind it; on a private stack. */
const pages = async (reps: number, say: Say, tickets: number): Promise<Measured> => {
  const world = await startWorld(tickets, say);
  try {
    return await runParts(
      { firstLoad, listPages, yearOfAttainment, quarterReports, reportPdf, boardChange },
      world,
      reps,
      say,
    );
  } finally {
    await world.stop();
  }
};

export const console = async (reps: number, say: Say, tickets: number): Promise<Measured> => {
  const both = [await search(reps, say, tickets), await pages(reps, say, tickets)];
  return { results: both.flatMap(({ results }) => results), failed: both.flatMap(({ failed }) => failed) };
};
