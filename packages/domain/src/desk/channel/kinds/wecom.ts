import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { text } from '../../../input/text.ts';
import { credential, defineKind } from '../kind.ts';
import { ackWaitSeconds, baseUrl } from './provider.ts';

const apiUrl = baseUrl('https://qyapi.weixin.qq.com');

const credentials = {
  secret: credential,
  token: credential,
  encodingAesKey: z.string().regex(/^[A-Za-z0-9+/]{43}$/, rule('wecom.aesKey')),
};

/** WeCom fetches a file of this name from the root of a trusted domain. */
const domainFileName = /^WW_verify_[\w-]{1,64}\.txt$/;

/** The self-built app of the vendor's staff. */
export const wecomAppKind = defineKind(
  'wecom-app',
  {
    corpId: text(64),
    agentId: z.int().min(1),
    domainFile: z.string().trim().regex(domainFileName, rule('wecom.domainFile')).optional(),
    /** Default: the code in the file's name. */
    domainFileContent: z
      .string()
      .trim()
      .regex(/^[\w-]{1,128}$/, rule('wecom.domainFileContent'))
      .optional(),
    ackWaitSeconds: ackWaitSeconds(120),
    apiUrl,
    loginUrl: baseUrl('https://open.weixin.qq.com'),
  },
  credentials,
);

/** One account of WeChat customer service (微信客服). */
export const wecomKfKind = defineKind(
  'wecom-kf',
  { corpId: text(64), openKfId: text(64), apiUrl },
  credentials,
);
