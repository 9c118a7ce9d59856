import type { Cli } from '@perennial/cli-kit/cli';
import { type Page, request } from '@perennial/cli-kit/http/api';
import { t } from '@perennial/cli-kit/language';
import type { RegisterName, registers } from '@perennial/domain/customers/register/schema';

export type RegisterInput<Name extends RegisterName> = (typeof registers)[Name]['_input'];

/** The routes of one register. OpenAPI describes the rows of all registers as one union, so the types come from the domain. */
export const registerOf = <Name extends RegisterName>(cli: Cli, register: Name) => {
  type Row = RegisterInput<Name>;
  const call = <Body>(method: string, path: string, options: object) =>
    request<Body>(cli, 'intake', method, `/v1/registers/${register}${path}`, { ...options });
  return {
    list: (query: { customer?: string; site?: string; limit?: number; cursor?: string }) =>
      call<Page<Row>>('GET', '', { query }),
    get: (id: string) => call<Row>('GET', '/{id}', { id }),
    put: (row: Row, reason?: string) =>
      call<{ created: number }>('PUT', '', { body: { rows: [row], reason } }),
    remove: (id: string, reason: string) => call<Row>('DELETE', '/{id}', { id, reason }),
  };
};

export const createdText = (created: boolean): string => t(created ? 'register.created' : 'register.exists');
