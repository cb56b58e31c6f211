import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isNewer } from '../../protocols/udp-game/algorithm/player.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'show',
    title: 'Showing a snapshot',
    settings: [{ text: 'udp-game processes=2 duration=2s\nnetwork delay=10..200ms loss=15%' }],
    rules: [isNewer],
    asks: (player) => `Does ${player} show this snapshot?`,
    why: 'Each snapshot holds the whole game. A newer one makes up for all that are missing, and an older one is of no use.',
  }),
];
