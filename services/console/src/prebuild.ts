/** Run by `npm start`. */
import { ensureBuilt } from './build.ts';

await ensureBuilt();
