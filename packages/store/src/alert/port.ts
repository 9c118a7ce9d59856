/** One period in which an alert fired, identified by site, fingerprint and start. Times are epoch ms. */
export type AlertEpisode = {
  site: string;
  fingerprint: string;
  startedAt: number;
  /** The `alertname` label. */
  name: string;
  /** The key of its priority. */
  priority: string;
  /** Its ticket. */
  no: string;
  /** The ticket collects a storm. */
  folded: boolean;
  /** It opened its ticket, which does not have the note with its labels yet. */
  noteDue?: true;
  receivedAt: number;
  endedAt?: number;
};

export interface AlertRepository {
  /** A site's episodes that have one of the fingerprints or were received at `since` or later; latest start first. */
  find(
    tenant: string,
    query: { site: string; fingerprints: readonly string[]; since: number },
  ): Promise<AlertEpisode[]>;
  /** A site's tickets, unless archived, that were opened for one of the fingerprints; newest first. */
  tickets(
    tenant: string,
    site: string,
    fingerprints: readonly string[],
  ): Promise<{ no: string; fingerprint: string }[]>;
  /** Adds episodes of one site, unless they exist. Earlier episodes of the same alerts end, also if their end was never reported. */
  add(tenant: string, episodes: readonly AlertEpisode[]): Promise<void>;
  end(tenant: string, episodes: readonly AlertEpisode[]): Promise<void>;
  /** Clears `noteDue` for the episodes of a ticket. */
  noted(tenant: string, no: string): Promise<void>;
  count(tenant: string, no: string): Promise<{ total: number; firing: number }>;
}
