import type { ApprovalSubject } from '@perennial/domain/platform/approval/rules';
import type { Message } from '@perennial/messages/message';
import { gateOf } from './gates.ts';

type Gate = { subject: { type: ApprovalSubject }; gate: string };

/**
 * Only the subject itself may request, edit or execute the approval of a reserved gate. Returns the command to use
 * instead, or undefined if the gate is not reserved.
 */
export const ownCommand = ({ subject, gate }: Gate): Message | undefined => {
  const { reserved, only } = gateOf(subject);
  return (only?.(gate) ?? true) ? reserved : undefined;
};
