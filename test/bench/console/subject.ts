import { type Measured, runParts, type Say } from '../part.ts';
import { search } from '../search/subject.ts';
import { boardChange } from './board-change.ts';
import { customerPages } from './customers.ts';
import { firstLoad } from './first-load.ts';
import { listPages, quarterReports, restListPage, yearOfAttainment } from './reads.ts';
import { reportPdf } from './report-pdf.ts';
import { startWorld } from './world.ts';

/** What people wait for in the console, with a year of tickets behind it; on a private stack. */
const pages = async (reps: number, say: Say, tickets: number): Promise<Measured> => {
  const world = await startWorld(tickets, say);
  try {
    return await runParts(
      { firstLoad, listPages, restListPage, yearOfAttainment, quarterReports, reportPdf, boardChange },
      world,
      reps,
      say,
    );
  } finally {
    await world.stop();
  }
};

export const consoleCases = { search, pages, customers: customerPages };

export const console = async (
  reps: number,
  say: Say,
  tickets: number,
  cases: string[],
): Promise<Measured> => {
  const all: Measured[] = [];
  for (const [name, run] of Object.entries(consoleCases))
    if (cases.includes(name)) all.push(await run(reps, say, tickets));
  return { results: all.flatMap(({ results }) => results), failed: all.flatMap(({ failed }) => failed) };
};
