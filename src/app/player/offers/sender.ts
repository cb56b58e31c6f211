/** Makes the offer of a request, and chooses the client that sends it. */
import * as strings from '#strings/topic-controls.ts';
import type { Fault, ProcessId, Request, Scenario } from '../../../core/model/scenario.ts';
import { printOperation } from '../../../core/scenario/text/print.ts';
import { inReach, withStatus } from '../../../core/sim/define/obstacles.ts';
import { REST, toUnresolvedLine, writtenOf } from '../../../core/sim/staging/written.ts';
import { isInForce } from '../../../draw/scene/input/partitions.ts';
import { resizingsOf, setCast } from '../../../store/cast-edits.ts';
import type { Edit } from '../../../store/edits.ts';
import { leadingRole } from '../../../story/leading-role.ts';
import { withNames } from '../../../story/names.ts';
import type { EditPoint, Offer } from './offer.ts';
import { parseLine } from './parse-line.ts';
import { exampleOperations, requestOffer } from './request-offers.ts';

interface Sender {
  readonly client: ProcessId;
  /** Adds the client if it is new. */
  readonly prepare: Edit;
}

interface Wanted {
  /** Scenario text, such as `write x=1`. An operation's name alone stands for its example. */
  readonly operation: string;
  /** The server that is to be asked. */
  readonly server?: ProcessId | undefined;
  /** The client, if it is chosen already. */
  readonly client?: ProcessId | undefined;
  /** The request has waited in vain, so it may get a new client in a crowded run too. */
  readonly isUrgent?: boolean;
}

/** With so many clients, a request waits for one of them: more would crowd the figure. */
const ENOUGH_CLIENTS = 3;

export function sendOffer(point: EditPoint, { operation, server, client, isUrgent = false }: Wanted): Offer {
  const [op = ''] = operation.split(' ');
  const chosen = client ?? soleSenderOf(point, operation);
  const sender = chosen ? { client: chosen, prepare: unchanged } : senderOf(point, op, server, isUrgent);
  if (sender === undefined)
    return { title: operation, label: operation, edit: unchanged, obstacle: strings.hasNoClient };
  const prepared = { ...point, scenario: sender.prepare(point.scenario) };
  const example = operation === op && exampleOperations(prepared, sender.client).find((one) => one.op === op)?.text;
  const via = server ?? (client || operation.includes('via=') ? undefined : detour(point, op, sender.client));
  const offer = requestOffer(prepared, sender.client, `${example || operation}${via ? ` via=${via}` : ''}`);
  const note = awaitsAnswer(point, sender.client) ? strings.sendsLater(withNames(point, sender.client)) : undefined;
  return { ...offer, note, edit: (before) => offer.edit(sender.prepare(before)) };
}

/** The same request at another time. Another client sends it if its own cannot. */
export function resendOffer(point: EditPoint, request: Request): Offer {
  const isFree = clientsUp(point).includes(request.client) && !isBusy(point, request.client);
  return sendOffer(point, {
    operation: printOperation(request),
    server: request.via,
    client: isFree ? request.client : undefined,
    isUrgent: true,
  });
}

/** If the run lets only one client send the request, it waits for that client, however busy. */
function soleSenderOf(point: EditPoint, operation: string): ProcessId | undefined {
  const { protocol, scenario } = point;
  const text = exampleOperations(point, '').find(({ op }) => op === operation)?.text ?? operation;
  const parsed = parseLine(point, `@0s ${scenario.clients[0]} ${text}`);
  const request = parsed.ok ? parsed.value.workload[0] : undefined;
  return request && protocol.soleSender?.(request, scenario)?.client;
}

/**
 * A client that waits for an answer would send the request only later, and a booked one has other plans, so a new one is
 * added while there are few. If no client reaches the server and none can be added, the request is sent, and is lost.
 */
function senderOf(point: EditPoint, op: string, server: ProcessId | undefined, isUrgent: boolean): Sender | undefined {
  const existing = (client: ProcessId | undefined) => (client ? { client, prepare: unchanged } : undefined);
  const isIdle = (client: ProcessId) => !isBusy(point, client);
  const clients = clientsFor(point, op, server);
  const all = clientsUp(point);
  const mayAdd = isUrgent || clients.length === 0 || point.scenario.clients.length < ENOUGH_CLIENTS;
  const isAnswered = (client: ProcessId) => awaitsAnswer(point, client);
  return (
    existing(clients.find((client) => isIdle(client) && !isBooked(point, client))) ??
    (mayAdd ? newClient(point, server) : undefined) ??
    existing(clients.find(isIdle) ?? clients.find(isAnswered) ?? clients[0] ?? all.find(isIdle) ?? all[0])
  );
}

/** One on the server's own side comes first, since one that reaches both sides would retry on the other. Then one that has the habit. */
function clientsFor(point: EditPoint, op: string, server: ProcessId | undefined): readonly ProcessId[] {
  const { scenario, world } = point;
  const reach = (client: ProcessId) => inReach(world, client, scenario.processes).length;
  const order = (client: ProcessId) => (server ? reach(client) : -reach(client));
  const isUsual = (client: ProcessId) =>
    Number(scenario.workload.some((one) => one.client === client && one.op === op));
  const clients = server ? inReach(world, server, scenario.clients) : clientsUp(point);
  return clients.toSorted((a, b) => order(a) - order(b) || isUsual(b) - isUsual(a));
}

function clientsUp({ scenario, world }: EditPoint): readonly ProcessId[] {
  return withStatus(world, 'up', scenario.clients);
}

/** Whether it has a single request to come. A new one could hold that up, or take the faults on its messages. */
function isBooked({ scenario, world }: EditPoint, client: ProcessId): boolean {
  return scenario.workload.some((one) => one.client === client && 'at' in one.when && one.when.at > world.at);
}

/** Whether it is busy, and the run has its answer to come. A client that has given up may only look busy. */
function awaitsAnswer(point: EditPoint, client: ProcessId): boolean {
  const { trace, world } = point;
  const next = trace.calls(world.events, trace.length).find((id) => trace.lanes[trace.lane(id)] === client);
  return next !== undefined && trace.kind(next) !== 'invoke' && isBusy(point, client);
}

function isBusy({ trace, world }: EditPoint, client: ProcessId): boolean {
  // A client that has given up has no return in the trace.
  if (world.processes.some(({ id, snapshot }) => id === client && snapshot.value === 'idle')) return false;
  const lane = trace.lanes.indexOf(client);
  const last = trace.calls(0, trace.countAt(world.at)).findLast((id) => trace.lane(id) === lane);
  return last !== undefined && trace.kind(last) === 'invoke';
}

/** The server to ask while a leader is out of the client's reach. The client would try that leader first, and time out. */
function detour({ protocol, scenario, world }: EditPoint, op: string, client: ProcessId): ProcessId | undefined {
  const role = leadingRole(protocol)?.id;
  const servers = protocol.entryPoints?.(op, scenario) ?? [];
  if (role === undefined || servers.length < 2) return undefined;
  const leaders = world.processes
    .filter(
      ({ id, status, snapshot }) =>
        servers.includes(id) && status !== 'crashed' && protocol.describe(snapshot).role === role,
    )
    .map(({ id }) => id);
  const size = (server: ProcessId) => inReach(world, server, servers).length;
  const reached = inReach(world, client, servers).toSorted((a, b) => size(b) - size(a));
  if (reached.length === servers.length) return undefined;
  return reached.find((id) => leaders.includes(id) && size(id) === size(reached[0] ?? id)) ?? reached[0];
}

/** The moves of a run that is played by hand need its processes, so it gets none. */
function newClient({ scenario, protocol, world }: EditPoint, server: ProcessId | undefined): Sender | undefined {
  const cast = world.isHeld ? undefined : resizingsOf(scenario, protocol)[0]?.larger;
  const client = cast?.clients[scenario.clients.length];
  if (!cast || !client) return undefined;
  const isolations = scenario.faults.map(
    (one) => one.kind === 'isolate' && one.process === server && isInForce(one, world.at),
  );
  const prepare: Edit = (before) => {
    const larger = setCast(cast, protocol, server)(before);
    const faults = larger.faults.map((fault, index) =>
      isolations[index] ? isolatedWith(client, fault, larger) : fault,
    );
    return { ...larger, faults };
  };
  return { client, prepare };
}

/** The partition that cuts the same links as the isolation, but for those to the new client. */
function isolatedWith(client: ProcessId, isolation: Fault, scenario: Scenario): Fault {
  const { line, condition } = writtenOf(isolation);
  if (line.kind !== 'isolate') return isolation;
  const { process, ...times } = line;
  const side = [process, client];
  const others = [...scenario.processes, ...scenario.clients].filter((id) => !side.includes(id));
  const groups = [side, scenario.processes.includes(process) ? others : [REST]];
  return toUnresolvedLine<Fault>({ line: { ...times, kind: 'partition', groups }, condition }, scenario);
}

const unchanged: Edit = (same) => same;
