import { locales } from '@perennial/messages/translate';
import { z } from 'zod';
import { defineTool, recordNumber } from '../tool.ts';

const partLength = 20_000;

export const getArticle = defineTool({
  name: 'get_article',
  description: 'Read a knowledge article. Only a published, public one is meant for customers.',
  input: {
    no: recordNumber('K-1001'),
    offset: z.int().min(0).default(0).describe('The number of characters of its body to skip'),
  },
  run: async ({ no, offset }, { api, cut }) => {
    const { title, state, visibility, language, modules, versions, updatedAt, body } = await api.get(
      '/v1/articles/{no}',
      { params: { no } },
    );
    const end = offset + partLength;
    if (body.length > end) cut(`The body has ${body.length} characters. Pass \`offset\`: ${end}.`);
    return {
      no,
      title,
      state,
      visibility,
      language,
      modules,
      versions,
      updatedAt,
      body: body.slice(offset, end),
    };
  },
});

export const draftArticle = defineTool({
  name: 'draft_article',
  description:
    'Save a new knowledge article as an internal draft. A person reviews and publishes it in the console. `personalDetails` lists what should be removed first.',
  input: {
    title: z.string().min(1),
    body: z.string().min(1).describe('Markdown'),
    language: z.enum(locales).default('zh-CN'),
    modules: z.array(z.string()).optional().describe('The ids of the modules that it is about'),
    ticket: recordNumber('T-1001')
      .optional()
      .describe('The number of the solved ticket that it is made from'),
  },
  writes: true,
  run: async (body, { api, idempotencyKey }) => {
    const { no, state, editorial } = await api.post('/v1/articles', {
      body,
      idempotencyKey: await idempotencyKey(),
    });
    return { no, state, personalDetails: editorial?.findings };
  },
});
