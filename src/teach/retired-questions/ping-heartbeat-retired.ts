import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { pongSettles } from '../../protocols/ping-heartbeat/algorithm/detector.ts';
import * as strings from '../../protocols/ping-heartbeat/strings.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'pong',
    title: strings.pongTitle,
    settings: [{ text: 'ping-heartbeat processes=2 duration=2s\nnetwork delay=10..90ms\nset style=ping timeout=90ms' }],
    rules: [pongSettles],
    asks: strings.asksPong,
    why: strings.whyPong,
  }),
];
