/** The services of a live test. In a hard run, the age of seq-kv's last answers is chosen, not drawn. */
import { present } from '../../../core/base/assert.ts';
import { randomSequence } from '../random.ts';
import { keyOf } from '../services/key-value.ts';
import { initialService, SERVICE_NAMES, type ServiceState, serve } from '../services/services.ts';
import type { TestSettings } from '../settings.ts';
import { finalRead } from '../workloads/final-read.ts';
import type { Body, Random } from '../workloads/workload.ts';
import { WORKLOADS } from '../workloads/workloads.ts';
import type { Clients } from './clients.ts';

/** seq-kv draws the age of an answer. These are the two extreme draws. */
const NEWEST: Random = () => 0;
const OLDEST: Random = () => 1 - Number.EPSILON;
/** For one key and one operation. Maelstrom is often stale twice, but a node that keeps asking must get on. */
const MAX_OLDEST_ANSWERS = 2;
/** A node never goes back to an older version, so it must already fall behind during this many last operations. */
const LAST_OPERATIONS = 30;

export function hasStaleEnding({ hard, workload }: TestSettings): boolean {
  return hard === true && WORKLOADS[workload].finalTask === finalRead;
}

export class LiveServices {
  private readonly settings: TestSettings;
  private readonly clients: Clients;
  private readonly services = new Map<string, { state: ServiceState; readonly random: Random }>();
  /** By node and key: the requests to seq-kv since a client last asked the node. */
  private readonly asked = new Map<string, Map<string, number>>();

  constructor(settings: TestSettings, clients: Clients) {
    this.settings = settings;
    this.clients = clients;
    for (const name of SERVICE_NAMES)
      this.services.set(name, { state: initialService(name), random: randomSequence(settings.seed, name) });
  }

  noteRequestTo(node: string): void {
    this.asked.delete(node);
  }

  answer(name: string, sender: string, request: Body): Body {
    const service = present(this.services.get(name), name);
    const chosen = name === 'seq-kv' && hasStaleEnding(this.settings) ? this.ageFor(sender, request) : undefined;
    const [state, answer] = serve(service.state, sender, request, chosen ?? service.random);
    service.state = state;
    return { ...answer, in_reply_to: request.msg_id ?? null };
  }

  private ageFor(sender: string, request: Body): Random | undefined {
    const { phase, operationsLeft } = this.clients;
    // A node that refreshes its value in the background is right, so it must not depend on luck.
    if (phase === 'recovery') return NEWEST;
    if (operationsLeft > LAST_OPERATIONS) return undefined;
    const asked = this.asked.get(sender) ?? new Map<string, number>();
    const times = (asked.get(keyOf(request)) ?? 0) + 1;
    this.asked.set(sender, asked.set(keyOf(request), times));
    return times <= MAX_OLDEST_ANSWERS ? OLDEST : undefined;
  }
}
