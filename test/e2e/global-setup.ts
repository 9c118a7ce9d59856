/** Prepares what the journeys share on disk, before several of them start at once. */
import { ensureBuilt } from '@perennial/console/build';
import { bundleWorkflows } from '@perennial/worker/bundle';
import chromium from '@sparticuz/chromium';

export default async function setup(): Promise<void> {
  // Chromium is unpacked in place, so a second process could start a partly written file.
  await Promise.all([chromium.executablePath(), ensureBuilt(), bundleWorkflows()]);
}
