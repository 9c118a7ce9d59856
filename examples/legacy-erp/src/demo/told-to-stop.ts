/** Resolves with Ctrl-C. Whoever listened before is not asked: the process would end before everything is closed. */
export const toldToStop = (): Promise<void> =>
  new Promise((resolve) => {
    // A promise alone keeps no process alive.
    const awake = setInterval(() => undefined, 60_000);
    for (const signal of ['SIGINT', 'SIGTERM'] as const) {
      process.removeAllListeners(signal);
      process.once(signal, () => {
        clearInterval(awake);
        resolve();
      });
    }
  });
