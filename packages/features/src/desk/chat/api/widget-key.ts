import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps } from '../../../api-deps.ts';

type Widget = OpenChannel<'widget'>;

/** A key that two customers share would let each sign in as the other. @throws DomainError `auth.invalid` */
export const requireOwnKey = async (widget: Widget, { store }: Pick<IntakeDeps, 'store'>): Promise<void> => {
  const others = (await store.channels.enabled('widget', widget.tenant)).filter(
    ({ settings }) => settings.customer !== widget.settings.customer,
  );
  const opened = await Promise.all(others.map((other) => store.channels.open(other, 'widget')));
  if (opened.some((other) => other?.credentials.signingKey === widget.credentials.signingKey))
    throw new DomainError('auth.invalid', msg('widget.sharedKey'));
};

const recheckMs = 60_000;

/** Every page of an ERP starts a session, so the key is checked and the health recorded at most once a minute. */
export const sessionGate = (deps: Pick<IntakeDeps, 'store' | 'now'>) => {
  const checked = new Map<string, { rev: number; at: number }>();
  return async (widget: Widget): Promise<void> => {
    const name = `${widget.tenant}/${widget.id}`;
    const last = checked.get(name);
    if (last?.rev === widget.rev && deps.now() - last.at < recheckMs) return;
    await requireOwnKey(widget, deps);
    await deps.store.channels.report(widget);
    checked.set(name, { rev: widget.rev, at: deps.now() });
  };
};
