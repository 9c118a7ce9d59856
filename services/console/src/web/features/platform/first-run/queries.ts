import { api } from '../../../api/client.ts';
import { firstPage } from '../../../api/paging.ts';

export const hasTicket = async (): Promise<boolean> =>
  (await api.get('/v1/tickets', { query: { limit: 1, ...firstPage } })).items.length > 0;
