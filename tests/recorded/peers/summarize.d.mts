type Names = ReadonlyMap<string, string>;

export function summarizeLine(message: string, fields: Readonly<Record<string, unknown>>, names: Names): string | undefined;
export function summarizeMetrics(text: string, names: Names): string[];
