/** The requests that a server's menu offers. */
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { printOperation } from '../../../core/scenario/text/print.ts';
import type { EditPoint, Offer } from './offer.ts';
import { exampleOperations } from './request-offers.ts';
import { sendOffer } from './sender.ts';

export function serverRequestOffers(point: EditPoint, server: ProcessId): readonly Offer[] {
  const { protocol, scenario } = point;
  return exampleOperations(point, '').flatMap(({ op, text }): readonly Offer[] => {
    const servers = protocol.entryPoints?.(op, scenario) ?? [];
    const usual = op === 'write' ? strings.writeHere : op === 'read' ? strings.readHere : undefined;
    const isUsed = scenario.workload.some((one) => one.op === op);
    if (servers.length < 2 || !servers.includes(server) || !(usual || isUsed)) return [];
    const offer = sendOffer(point, { operation: op, server });
    const request = usual ? undefined : offer.edit(scenario).workload[scenario.workload.length];
    return [{ ...offer, title: usual ?? strings.sendHere(request ? printOperation(request) : text) }];
  });
}
