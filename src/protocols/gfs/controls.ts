/** The actions and settings beside the figure of GFS. */
import type { Controls, Press } from '../toolkit.ts';
import { isMaster } from './algorithm/options.ts';

const RECORDS = ['milk', 'eggs', 'tea', 'rice', 'salt', 'jam', 'oil'];

export const controls = (): Controls => ({
  actions: [
    { title: 'Append', request: append },
    { title: 'Read', request: read },
    { title: 'Lose a write', fault: 'drop first Write', starts: { request: append } },
  ],
  settings: [
    { count: 'S', title: 'Replicas', range: { from: 2, to: 5, step: 1 } },
    { flaw: 'reply-before-secondaries', title: 'Wait for all replicas' },
  ],
});

/** A new text, so that a record that appears twice is a duplicate. */
function append({ scenario: { workload } }: Press): string {
  const used = workload.map(({ args }) => args?.text);
  return `record-append text=${RECORDS.find((text) => !used.includes(text)) ?? `item${used.length}`}`;
}

function read({ scenario: { processes }, selected }: Press): string {
  const replicas = processes.filter((id) => !isMaster(id));
  return `read-chunk nearest=${replicas.find((id) => id === selected) ?? replicas.at(-1)}`;
}
