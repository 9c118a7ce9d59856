/** Run by `npm start`. */
import { bundleWorkflows } from './bundle.ts';

await bundleWorkflows();
