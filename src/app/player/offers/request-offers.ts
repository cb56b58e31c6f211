/** The operations that a client can be asked to start. */
import * as strings from '#strings/popover.ts';
import type { ProcessId, Scenario } from '../../../core/model/scenario.ts';
import { printOperation } from '../../../core/scenario/text/print.ts';
import { countOperations } from '../../../core/scenario/validate/check-workload.ts';
import { addRequest } from '../../../store/setting-edits.ts';
import { nameOfRequest } from '../../../story/faults/fault-name.ts';
import { withNames } from '../../../story/names.ts';
import type { EditPoint, Offer } from './offer.ts';
import { parseLine } from './parse-line.ts';

export function requestOffers(point: EditPoint, client: ProcessId): readonly Offer[] {
  return exampleOperations(point, client).map(({ text }) => requestOffer(point, client, text));
}

/** Each operation as the workload first uses it. Operations on a server are among that server's controls instead. */
export function exampleOperations(
  { protocol, scenario }: EditPoint,
  client: ProcessId,
): readonly { readonly op: string; readonly text: string }[] {
  const onData = (protocol.ownOperations ?? []).filter(({ op, takes, optional = [] }) => {
    const servers = Object.keys(takes).filter((name) => takes[name]?.startsWith('server'));
    return (
      servers.every((name) => optional.includes(name)) || (!protocol.adminOffers && firstUse(scenario, client, op))
    );
  });
  const operations = [...protocol.operations.map((op) => ({ op, example: op })), ...onData];
  return operations.map(({ op, example }) => {
    const used = firstUse(scenario, client, op);
    const key = (used ?? scenario.workload.find((one) => one.key !== ''))?.key ?? 'x';
    const printed = (request: Parameters<typeof printOperation>[0]) => ({ op, text: printOperation(request) });
    if (op === 'write' || op === 'append') return printed({ op, key, value: nextValue(scenario) });
    if (op === 'cas') return printed({ op, key, expected: '1', ...used, value: nextValue(scenario) });
    if (op === 'read') return printed({ op, key });
    return used === undefined ? { op, text: example } : printed(used);
  });
}

function firstUse({ workload }: Scenario, client: ProcessId, op: string) {
  const uses = workload.filter((one) => one.op === op);
  return uses.find((one) => one.client === client) ?? uses[0];
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** 1, 2, 3, whoever writes, after the numbers of the writes without a value. A run that writes words gets a, b, c. */
export function nextValue({ workload }: Scenario): string {
  const writes = workload.filter(({ op }) => op === 'write' || op === 'append' || op === 'cas');
  const taken = writes.flatMap(({ value }) => value ?? []);
  const letter = [...LETTERS].find((one) => !taken.includes(one));
  if (letter !== undefined && /^[a-z]+$/i.test(taken[0] ?? '')) return letter;
  // Prices and the like keep their form: $10, $12, $13.
  const [, unit, last] = /^(\D+)(\d{1,9})$/.exec(taken.at(-1) ?? '') ?? [];
  if (unit !== undefined) return `${unit}${Number(last) + 1}`;
  let value = writes.reduce((sum, one) => sum + (one.value === undefined ? countOperations(one) : 0), 1);
  while (taken.includes(String(value))) value += 1;
  return String(value);
}

/** Admin operations on a server, such as adding it to the cluster. The last client sends them. */
export function adminOffers(point: EditPoint, process: ProcessId): readonly Offer[] {
  const { protocol, scenario, world } = point;
  const client = scenario.clients.at(-1);
  if (client === undefined) return [];
  return (protocol.adminOffers?.(process, world) ?? []).map(({ op, title }) => {
    const [argument] = Object.keys(protocol.ownOperations?.find((one) => one.op === op)?.takes ?? {});
    return { ...requestOffer(point, client, `${op} ${argument}=${process}`), title };
  });
}

/** `operation` is scenario text, such as `write x=1`. */
export function requestOffer(point: EditPoint, client: ProcessId, operation: string): Offer {
  const { protocol, scenario, world, at } = point;
  const parsed = parseLine(point, `@${at / 1000}ms ${client} ${operation}`);
  const name = withNames(point, client);
  const request = parsed.ok ? parsed.value.workload[0] : undefined;
  const label = request ? withNames(point, nameOfRequest(request)) : operation;
  const offer: Offer = { title: operation, label, edit: (same) => same };
  if (!parsed.ok) return { ...offer, obstacle: parsed.error };
  if (request === undefined) return { ...offer, obstacle: strings.writeAnOperationLikeWrite };
  const sole = protocol.soleSender?.(request, scenario);
  if (sole !== undefined && sole.client !== client) {
    const setting = protocol.options.find(({ id }) => id === sole.option)?.title ?? sole.option;
    return { ...offer, obstacle: strings.onlyOneMaySend(withNames(point, sole.client), setting) };
  }
  const isDown = world.processes.some(({ id, status }) => id === client && status === 'crashed');
  return isDown ? { ...offer, obstacle: strings.isDown(name) } : { ...offer, edit: addRequest(request) };
}
