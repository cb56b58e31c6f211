/**
 * Looks up an own property by an untrusted name. `record[name]` would also find inherited ones, such as `constructor`.
 */
export function own<Value>(record: Readonly<Partial<Record<string, Value>>>, name: string): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}
