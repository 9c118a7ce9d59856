import type { McpServer, ToolAnnotations } from '@modelcontextprotocol/server';
import { z } from 'zod';
import { beginCall, type Call, type ServerOptions } from './call.ts';
import { errorResult, toolResult } from './result.ts';

type Definition<Shape extends z.ZodRawShape> = {
  name: string;
  description: string;
  input: Shape;
  /** Absent if the tool only reads. */
  writes?: true;
  run: (args: z.output<z.ZodObject<Shape>>, call: Call) => Promise<object>;
};

export type Tool = (server: McpServer, options: ServerOptions) => void;

export const defineTool =
  <Shape extends z.ZodRawShape>({ name, description, input, writes, run }: Definition<Shape>): Tool =>
  (server, options) => {
    const inputSchema: z.ZodType<z.output<z.ZodObject<Shape>>> = z.strictObject(input);
    const annotations: ToolAnnotations = {
      readOnlyHint: !writes,
      destructiveHint: false,
      idempotentHint: true,
      openWorldHint: false,
    };
    server.registerTool(name, { description, inputSchema, annotations }, async (args, { mcpReq }) => {
      const cuts: string[] = [];
      try {
        const call = beginCall(options, [name, args], mcpReq.signal, (what) => cuts.push(what));
        return toolResult(await run(args, call), cuts);
      } catch (error) {
        return errorResult(error);
      }
    });
  };

export const recordNumber = (example: string): z.ZodString =>
  z.string().trim().min(1).max(40).describe(`Its number, such as ${example}`);

export const customerId = z
  .string()
  .min(1)
  .max(100)
  .describe('The customer’s id, from list_customers or a ticket');

/** The most items that a tool lists. */
export const pageSize = 25;
