/** Yields the items of a source, and fetches the next one meanwhile, so that the server works while this process does. */
export async function* readAhead<T>(source: AsyncIterator<T>): AsyncGenerator<T> {
  for (let step = await source.next(); !step.done;) {
    const next = source.next();
    // If the consumer stops early, nobody awaits it.
    void Promise.allSettled([next]);
    yield step.value;
    step = await next;
  }
}
