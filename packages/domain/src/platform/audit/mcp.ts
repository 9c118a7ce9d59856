/** `perennial mcp` begins the id of each request with this. Every audit event stores the id of its request. */
export const mcpRequestPrefix = 'mcp-';

export const isViaMcp = ({ requestId }: { requestId?: string | undefined }): boolean =>
  requestId?.startsWith(mcpRequestPrefix) === true;
