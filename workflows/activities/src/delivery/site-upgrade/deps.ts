import type { ConnectorHost } from '@perennial/connectors/ports';
import type { Store } from '@perennial/features/store';

export type SiteDeps = {
  store: Store;
  connectors: ConnectorHost;
};
