/** Runs short tasks beside the main loop, and dispatches their results as events. */
export const backgroundTasks = <E>(dispatch: (event: E) => void) => {
  const started = new Set<string>();
  let open = 0;
  return {
    /** Starts a task once per key. */
    once: (key: string, task: () => Promise<E | undefined>): void => {
      if (started.has(key)) return;
      started.add(key);
      open += 1;
      void task().then((event) => {
        open -= 1;
        if (event) dispatch(event);
      });
    },
    idle: (): boolean => open === 0,
  };
};
