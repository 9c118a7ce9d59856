import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';

export const wecomDomainFileRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/hooks/wecom-domain/:file',
    permission: { public: 'WeCom fetches the file without credentials, and it holds no secret' },
    summary: 'Get WeCom’s domain verification file',
    description: 'The console serves it as `/{file}`, where WeCom looks for it.',
    tag: 'Channels',
    response: 'text/plain',
    handle: async (c) => {
      const name = c.req.param('file');
      // WeCom's request names no vendor.
      const apps = await store.channels.enabled('wecom-app');
      const found = apps.find(({ settings }) => settings.domainFile === name);
      if (!found) throw notFound(msg('wecom.noDomainFile', { name }));
      return c.text(found.settings.domainFileContent ?? name.replace(/^WW_verify_|\.txt$/g, ''));
    },
  });
};
