/** Settings that the kinds of WeCom and Aliyun share. */
import { z } from 'zod';
import { webUrl } from '../../../input/web-url.ts';

/** A setting, so that a proxy or a private deployment can take the provider's place. */
export const baseUrl = (usual: string) => webUrl.default(usual);

/** How long a page on this channel waits for an acknowledgement before the next step. */
export const ackWaitSeconds = (usual: number) => z.int().min(1).max(3600).default(usual);
