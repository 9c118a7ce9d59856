type Stamped = { at: number | string; requestId?: string | undefined };

/** The event and the others that the same action caused. One mail reports them all. */
export const eventsOfAction = <Event extends Stamped>(event: Event, events: readonly Event[]): Event[] =>
  events.filter(({ at, requestId }) => at === event.at && requestId === event.requestId);
