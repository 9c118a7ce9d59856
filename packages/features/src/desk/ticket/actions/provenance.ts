import type { Module } from '@perennial/domain/customers/register/schema';
import { affectedDataIn } from '@perennial/domain/desk/ticket/context/read-numbers';
import { type FieldSources, type Guesses, sourcedFields } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketOrigin } from '@perennial/domain/desk/ticket/record/rules';
import type { OpenTicket } from '@perennial/domain/desk/ticket/schema';

/** Where a new ticket's context comes from, and the numbers in its text if nobody gave the affected data. */
export const provenanceOf = (
  request: OpenTicket & TicketOrigin,
  { numberPatterns }: Module,
): { sources: FieldSources; guesses?: Guesses; dataScope?: string } => {
  const { title, description, type, unknown = [] } = request;
  const sources = { ...request.sources };
  for (const field of unknown) sources[field] = 'unknown';
  const isOpen = request.dataScope === undefined && type !== 'alert';
  const dataScope = isOpen ? affectedDataIn(`${title}\n${description}`, numberPatterns) : undefined;
  if (dataScope) sources.dataScope = 'inferred';
  const guesses = { ...request.guesses };
  for (const field of sourcedFields) if (sources[field] === 'inferred') guesses[field] = 'unchecked';
  return { sources, ...(Object.keys(guesses).length > 0 && { guesses }), ...(dataScope && { dataScope }) };
};
