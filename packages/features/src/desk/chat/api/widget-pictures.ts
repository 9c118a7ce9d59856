/** Stores a screenshot from the widget. It belongs to the widget's customer, and is read only through a ticket. */
import { imageTypes } from '@perennial/domain/desk/article/rules';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { rateCheck } from '@perennial/service-kit/rate-limit';
import type { Context } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import type { IntakeDeps } from '../../../api-deps.ts';
import { mediaTypeOf } from '../../../platform/attachment/actions/media-type.ts';
import { type Chat, refOf, scopeOf } from '../actions/chat.ts';

/** The frame gets these too, so that it refuses a picture before sending it. */
export const pictureLimits = { types: imageTypes, megabytes: 10, perMessage: 5 } as const;

const limitSize = bodyLimit({
  maxSize: pictureLimits.megabytes * 1024 * 1024,
  onError: () => {
    throw new DomainError(
      'request.tooLarge',
      msg('widget.pictureTooLarge', { max: pictureLimits.megabytes }),
    );
  },
});

export const pictureReceiver = ({ store }: Pick<IntakeDeps, 'store'>) => {
  const checkUser = rateCheck('chat-pictures', { points: 30, seconds: 600 });
  // A widget's key can name any number of users.
  const checkCustomer = rateCheck('customer-pictures', { points: 200, seconds: 600 });
  return async (c: Context<AppEnv>, chat: Chat): Promise<{ sha256: string }> => {
    const { tenant, customer, chat: id } = refOf(chat);
    await checkUser(`${tenant}/${id}`);
    await checkCustomer(`${tenant}/${customer}`);
    await limitSize(c, () => Promise.resolve());
    const bytes = new Uint8Array(await c.req.arrayBuffer());
    const type = await mediaTypeOf(bytes);
    if (!imageTypes.includes(type))
      throw new DomainError('request.unsupportedMedia', msg('widget.notPicture'));
    const { sha256 } = await store.attachments.put(scopeOf(chat), { bytes, type });
    return { sha256 };
  };
};
