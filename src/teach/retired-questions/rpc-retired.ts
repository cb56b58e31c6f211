import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { ackCounts, type Broker, heldBy } from '../../protocols/rpc/algorithm/broker.ts';
import { isCopy } from '../../protocols/rpc/algorithm/server.ts';
import * as strings from '../../protocols/rpc/strings.ts';

/** The timeout is often shorter than the work, so copies are frequent. */
const PAYMENTS = 'set timeout=50ms work=10..70ms\n@10ms..600ms every=130ms C1 append rent=20\n@100ms C1 append food=35';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'copy',
    title: strings.copyTitle,
    settings: [{ text: `rpc duration=1s\n${PAYMENTS}` }],
    rules: [isCopy],
    asks: strings.asksCopy,
    why: strings.whyCopy,
  }),
  decision<Broker>({
    id: 'ack',
    title: strings.ackTitle,
    settings: [{ text: `rpc processes=2 duration=1s\n${PAYMENTS}` }],
    rules: [ackCounts],
    where: ({ before }) => heldBy(before) > 0,
    asks: strings.asksAck,
    why: strings.whyAck,
  }),
];
