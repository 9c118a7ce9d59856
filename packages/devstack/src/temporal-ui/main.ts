import { parseArgs } from 'node:util';
import { temporalUiFront } from './front.ts';

const { values } = parseArgs({
  options: {
    'http': { type: 'string' },
    'behind': { type: 'string' },
    'writable': { type: 'boolean', default: false },
    'sign-in': { type: 'string', default: '' },
  },
});
const link = values['sign-in'];
const front = temporalUiFront({
  behind: Number(values.behind),
  isWritable: values.writable,
  signIn: {
    link,
    // Temporal UI shows the link after it.
    message:
      "内容已加密，仅限本服务商的客服、工程师、组长和项目经理登录后查看 · Encrypted: only this vendor's agents, engineers, leads and project managers can read it. Sign in as one of them:",
  },
});
front.listen(Number(values.http), '127.0.0.1');
