import { serviceRequestNo } from '@perennial/domain/entitlement/schema';
import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/reason/schema';
import { date, text } from '@perennial/domain/record/schema';
import { registerId } from '@perennial/domain/register/id';
import { range } from '@perennial/domain/release/versions';
import { z } from 'zod';

const hours = z.number().min(0.25).max(1_000).multipleOf(0.25);

export const customizationBody = closed({
  site: registerId,
  title: text(150),
  description: text(8_000),
  ticket: serviceRequestNo,
});

export const estimateBody = closed({
  hours,
  product: registerId.describe('The installed product that it changes'),
  dueOn: date,
  note: text(4_000).describe('What will be delivered, and how it is accepted'),
});

export const deliveryBody = closed({
  hours: hours.optional().describe('At most the approved estimate, which is the default'),
  worksWith: range.optional().describe('The product versions with which it works'),
  note: text(4_000),
});

export const withdrawalBody = closed({ reason: reasonText });
