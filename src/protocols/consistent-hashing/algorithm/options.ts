/** What a scenario can choose: how keys are placed, and who is a member at first. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput } from '../../toolkit.ts';
import type { Change, Placement } from './placement.ts';

export const options = defineOptions({
  placement: {
    title: 'Placement',
    hint: 'Who owns a key: the next server clockwise on the ring, or server number (hash mod n) of the n members.',
    fallback: 'ring',
    choices: ['ring', 'mod'],
  },
  virtualNodes: {
    kind: 'integer',
    title: 'Virtual nodes',
    hint: 'How many positions each server has on the ring.',
    fallback: 1,
    min: 1,
    max: 32,
    dial: { from: 1, to: 32, step: 1 },
    needs: { option: 'placement', values: ['ring'] },
  },
  spares: {
    kind: 'integer',
    title: 'Spare servers',
    hint: 'So many of the last servers own nothing until they are added: "trigger M1 timer=addS4". At least one server is a member.',
    fallback: 1,
    min: 0,
    max: 14,
    ceiling: {
      of: (processes) => processes.length - 2,
      because: 'one process is the controller, and at least one server is a member',
    },
  },
  resendEvery: {
    title: 'Resend interval',
    hint: 'How long the controller waits for a server to hand its keys over before it asks again.',
    fallback: 300 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isController),
  },
  ...CLIENT_OPTIONS,
});

export type HashingInput = ProcessInput<OptionsOf<typeof options>>;

/** The controller is told by its name: `M1`. */
export function isController(process: ProcessId): boolean {
  return process.startsWith('M');
}

export function serversOf(processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes.filter((process) => !isController(process));
}

/** What every process knows at the start. */
export function setupOf({ seed, processes, options: given }: Pick<HashingInput, 'seed' | 'processes' | 'options'>): {
  readonly placement: Placement;
  readonly change: Change;
} {
  const servers = serversOf(processes);
  const members = servers.slice(0, Math.max(1, servers.length - given.spares));
  return {
    placement: { rule: given.placement, virtualNodes: given.virtualNodes, seed },
    change: { epoch: 0, before: members, after: members },
  };
}
