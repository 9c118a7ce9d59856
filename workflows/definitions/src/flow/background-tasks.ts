/** Runs short tasks beside the main loop, and feeds their results back as events. */
export const backgroundTasks = <H>(feed: (what: H) => void) => {
  const begun = new Set<string>();
  let open = 0;
  return {
    /** Starts a task once per key. */
    once: (key: string, does: () => Promise<H | undefined>): void => {
      if (begun.has(key)) return;
      begun.add(key);
      open += 1;
      void does().then((what) => {
        open -= 1;
        if (what) feed(what);
      });
    },
    idle: (): boolean => open === 0,
  };
};
