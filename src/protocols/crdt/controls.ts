/** The actions and settings beside the figure of CRDTs. The actions are the operations of the type that the run uses. */
import { type ControlAction, type Controls, type Press, type Scenario, stateOf } from '../toolkit.ts';
import { replica } from './algorithm/replica.ts';
import { elementsOf } from './algorithm/types/or-set.ts';
import { textValue } from './algorithm/types/text.ts';

const GROCERIES = ['milk', 'eggs', 'bread', 'tea', 'rice', 'salt', 'jam', 'oil'];
const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** By the path of the run that introduces the type. */
const TYPES = {
  counter: {
    ops: ['increment', 'decrement'],
    actions: [
      { title: 'Increment', request: (press) => `${userOf(press).client} increment` },
      { title: 'Decrement', request: (press) => `${userOf(press).client} decrement` },
    ],
  },
  register: {
    ops: ['write'],
    actions: [
      { title: 'Write', request: write },
      { title: 'Read', request: (press) => `${userOf(press).client} read ${keyOf(press.scenario)}` },
    ],
  },
  cart: {
    ops: ['add', 'remove'],
    actions: [
      { title: 'Add', request: add },
      { title: 'Remove', request: remove },
      { title: 'Add again', request: addAgain },
    ],
  },
  text: {
    ops: ['insert', 'delete'],
    actions: [
      { title: 'Type a letter', request: type },
      { title: 'Delete a letter', request: deleteLast },
    ],
  },
} satisfies Record<string, { readonly ops: readonly string[]; readonly actions: readonly ControlAction[] }>;

export function controls({ workload }: Scenario): Controls {
  const types = Object.entries(TYPES);
  const [current, { actions }] = workload.flatMap(({ op }) => types.filter(([, { ops }]) => ops.includes(op)))[0] ?? [
    'counter',
    TYPES.counter,
  ];
  return {
    actions,
    settings: [
      {
        title: 'Example',
        current,
        runs: { counter: 'Counter', register: 'Last-write-wins register', cart: 'Set', text: 'Text' },
      },
      { option: 'replication', labels: { state: 'Whole states', operations: 'Operations' } },
    ],
  };
}

/** Each client has the replica of its number, so either of the two can be selected. */
function userOf({ scenario: { processes, clients }, world, selected = '' }: Press) {
  const place = Math.max(processes.indexOf(selected), clients.indexOf(selected), 0);
  const server = processes[place % processes.length];
  const own = world.processes.find(({ id }) => id === server);
  return { client: clients[place] ?? '', data: own && stateOf(replica, own.snapshot)?.data };
}

function keyOf({ workload }: Scenario): string {
  return workload.find(({ op }) => op === 'write')?.key ?? 'day';
}

function write(press: Press): string {
  const used = press.scenario.workload.map(({ value }) => value);
  const value = DAYS.find((day) => !used.includes(day)) ?? used.length;
  return `${userOf(press).client} write ${keyOf(press.scenario)}=${value}`;
}

function add(press: Press): string {
  const used = press.scenario.workload.map(({ args }) => args?.element);
  const element = GROCERIES.find((one) => !used.includes(one)) ?? `item${used.length}`;
  return `${userOf(press).client} add element=${element}`;
}

/** It adds the element that *Remove* would take, which shows that an add wins over a concurrent remove. */
function addAgain(press: Press): string {
  return `${userOf(press).client} add element=${JSON.stringify(lastElement(press))}`;
}

function remove(press: Press): string {
  return `${userOf(press).client} remove element=${JSON.stringify(lastElement(press))}`;
}

function lastElement(press: Press): string {
  const { data } = userOf(press);
  return (data && elementsOf(data.set).at(-1)) ?? 'milk';
}

function type(press: Press): string {
  const { client, data } = userOf(press);
  const letter = LETTERS[press.scenario.workload.length % LETTERS.length];
  return `${client} insert at=${data ? textValue(data.text).length : 0} text=${letter}`;
}

function deleteLast(press: Press): string {
  const { client, data } = userOf(press);
  return `${client} delete at=${Math.max((data ? textValue(data.text).length : 0) - 1, 0)}`;
}
