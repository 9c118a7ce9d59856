import { api } from '../../api/client.ts';

export const hasTicket = async (): Promise<boolean> =>
  (await api.get('/v1/tickets', { query: { limit: 1 } })).items.length > 0;
