import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { opens } from '../../protocols/load-balancer/algorithm/breaker.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'open',
    title: 'Opening a breaker',
    settings: [40, 50, 75].map((threshold, place) => ({
      text: `load-balancer processes=3 duration=4s
        network loss=25%
        set service=20ms timeout=100ms waitDurationInOpenState=200ms
        set failureRateThreshold=${threshold} slidingWindowSize=${[5, 6, 4][place]} permittedNumberOfCallsInHalfOpenState=4`,
    })),
    rules: [opens],
    asks: (balancer) => `${balancer} has enough results from a server. Does its breaker open?`,
    why: 'The share of failures decides, not the last result. As in Resilience4j, reaching the threshold is enough.',
  }),
];
