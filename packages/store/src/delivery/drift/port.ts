/** The ticket that was opened because a site does not have the planned version of a product. */
export type DriftTicket = {
  tenant: string;
  site: string;
  product: string;
  /** The planned version; of another one there is another ticket. */
  version: string;
  ticket: string;
  /** Counts how often it came back: each time is a ticket of its own. */
  time: number;
  /** The site has caught up, or the plan has. */
  gone: boolean;
};
