import type { Task, Workload } from './workload.ts';

export const READ: Task = { f: 'read', value: null };

/** Each client of a set or a counter reads once at the end. */
export const finalRead: NonNullable<Workload['finalTask']> = (previous) =>
  previous === undefined ? { task: READ, delay: 0 } : undefined;
