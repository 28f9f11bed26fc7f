export function summarizeLog(
  lines: readonly { readonly level: string; readonly message: string; readonly fields: Readonly<Record<string, unknown>> }[],
  names: ReadonlyMap<string, string>,
): string[];
