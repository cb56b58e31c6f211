/** What a scenario can choose. The breaker's options have their names from Resilience4j. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { serversOf } from './cast.ts';

export const SECOND = 1000 * MS;
export const HAS_LEADERS = { option: 'policy', values: ['leader'] } as const;
export const COLLECTS = { option: 'gc', values: ['unannounced', 'drained'] } as const;

export const options = defineOptions({
  policy: {
    title: 'Policy',
    hint: 'Which server gets a request: each in turn, any, the one with the fewest unanswered requests, or the less busy of two random ones. With two-draws these can be the same server, as in Envoy. With leader, only the leader of the request’s partition can serve it.',
    fallback: 'round-robin',
    choices: ['round-robin', 'random', 'least-requests', 'two-choices', 'two-draws', 'leader'],
  },
  partitions: {
    kind: 'integer',
    title: 'Partitions',
    hint: 'The data is split into this many parts, each with one leader and an equal share of the requests.',
    fallback: 1,
    min: 1,
    max: 6,
    needs: HAS_LEADERS,
  },
  rate: {
    kind: 'integer',
    title: 'Requests per second',
    hint: 'How many requests the client sends each second, whether or not they are answered.',
    fallback: 9,
    min: 1,
    max: 200,
    dial: { from: 1, to: 40, step: 1 },
  },
  service: {
    title: 'Service time',
    hint: 'How long a server needs for one request.',
    fallback: 100 * MS,
    perProcess: true,
    usedBy: serversOf,
  },
  queueLimit: {
    kind: 'integer',
    title: 'Queue limit',
    hint: 'How many requests a server holds. It answers further ones with an error.',
    fallback: 20,
    min: 1,
    max: 100,
  },
  failing: {
    title: 'Fails at once',
    hint: 'The server answers every request with an error, without working on it.',
    fallback: false,
    perProcess: true,
    usedBy: serversOf,
  },
  timeout: {
    title: 'Timeout',
    hint: 'How long the balancer waits for a server before the request counts as failed.',
    fallback: 300 * MS,
  },
  slidingWindowSize: {
    kind: 'integer',
    title: 'Window',
    hint: 'How many of the latest results a closed breaker keeps. Resilience4j’s default is 100.',
    fallback: 4,
    min: 1,
    max: 100,
  },
  minimumNumberOfCalls: {
    kind: 'integer',
    title: 'Minimum of results',
    hint: 'A breaker decides once it has this many results, or a full window, or a result for each probe.',
    fallback: 100,
    min: 1,
    max: 100,
  },
  failureRateThreshold: {
    kind: 'integer',
    unit: '%',
    title: 'Failure threshold, %',
    hint: 'A breaker opens when at least this percentage of its results are failures.',
    fallback: 50,
    min: 1,
    max: 100,
  },
  waitDurationInOpenState: {
    title: 'Wait while open',
    hint: 'How long a breaker stays open before it allows probes. Resilience4j’s default is 60 s.',
    fallback: SECOND,
  },
  permittedNumberOfCallsInHalfOpenState: {
    kind: 'integer',
    title: 'Probes',
    hint: 'How many requests a half-open breaker lets through. Resilience4j’s default is 10.',
    fallback: 3,
    min: 1,
    max: 100,
  },
  panicThreshold: {
    kind: 'integer',
    unit: '%',
    title: 'Panic threshold, %',
    hint: 'If less than this percentage of the breakers are closed, the balancer uses all servers. 0 is off; Envoy’s default is 50.',
    fallback: 0,
    min: 0,
    max: 100,
  },
  gc: {
    title: 'Garbage collection',
    hint: 'A server stops for a GC pause when its heap is full. With drained, it warns the balancer, which first moves the load away.',
    fallback: 'off',
    choices: ['off', 'unannounced', 'drained'],
  },
  gcPause: {
    title: 'GC pause',
    hint: 'How long a server stops to collect its garbage.',
    fallback: 250 * MS,
    needs: COLLECTS,
  },
  heap: {
    kind: 'integer',
    title: 'Heap, in requests',
    hint: 'The garbage of this many requests fills a server’s heap. At the start, a random part is in use.',
    fallback: 20,
    min: 4,
    max: 1000,
    needs: COLLECTS,
  },
});

export type Options = OptionsOf<typeof options>;
export type Input = ProcessInput<Options>;
export type Settings = Pick<Input, 'options' | 'rules'>;
