/** The process that `perennial up --detach` leaves running. Its argument is the options, as JSON. */
import { environment } from './env.ts';
import { up } from './up.ts';

await up(JSON.parse(process.argv[2] ?? ''), environment);
process.exit();
