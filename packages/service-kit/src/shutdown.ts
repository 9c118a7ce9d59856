import { stopTracing } from './tracing.ts';

/** Returns whether the service has stopped cleanly. */
type Stop = () => Promise<boolean>;

const stops: Stop[] = [];
let isStopping = false;

const stopAll = async (): Promise<void> => {
  if (isStopping) return;
  isStopping = true;
  const results = await Promise.all(stops.map((stop) => stop()));
  await stopTracing();
  process.exit(results.every(Boolean) ? 0 : 1);
};

/** Runs `stop` on SIGTERM or SIGINT. Several services may share a process, which exits once all of them have stopped. */
export const onShutdown = (stop: Stop): void => {
  stops.push(stop);
  if (stops.length > 1) return;
  // A signal may arrive twice: from the service manager and from `perennial serve all`.
  process.on('SIGTERM', stopAll);
  process.once('SIGINT', stopAll);
};
