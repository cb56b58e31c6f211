/**
 * The scene for playing by hand. While the run is held, pressing a message delivers it, and each card has buttons for
 * its process's moves.
 */

import { useCallback, useMemo } from 'react';
import * as strings from '#strings/hand.ts';
import type { Offer } from '../../../core/hand/offers.ts';
import { readAddress } from '../../../core/scenario/json/json-values.ts';
import { printOperation } from '../../../core/scenario/text/print.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import type { SceneInput } from '../../../draw/scene/input/scene-input.ts';
import { nameOf } from '../../../story/names.ts';
import type { Target } from '../../../story/view/selection.ts';
import type { Anchor } from '../../../views/intents.ts';
import { type CardButton, CardButtons, type Controls, withControls } from '../../../views/scene/card-buttons.tsx';
import { RunScene, type RunSceneProps } from '../../player/picture/run-scene.tsx';
import { handlerAt, offerWords, timerTitle } from './move-words.ts';
import { offersAt } from './offers-at.ts';
import { makeMove } from './take-over.ts';

/** Further moves are in the list and in the card's popover. */
const BUTTONS_PER_CARD = 2;

export function HandScene(props: RunSceneProps) {
  const { simulation: run, world } = props;
  const controls = useMemo(() => controlsOf(run, world), [run, world]);
  const amend = useCallback((input: SceneInput) => withControls(input, controls), [controls]);
  const onOpen = (target: Target, anchor: Anchor) => {
    if (target.kind !== 'message' || !world.isHeld) return props.onOpen(target, anchor);
    const offer = offersAt(run, world).find((one) => one.about === 'message' && one.flight.message === target.message);
    if (offer?.moves[0]?.kind === 'deliver') return play(run, offer);
    // A fault on a message that has arrived would change earlier moves.
    const link = offer === undefined ? readAddress(target.message) : undefined;
    if (link !== undefined) props.onOpen({ kind: 'link', from: link.from, to: link.to }, anchor);
  };
  return (
    <RunScene
      {...props}
      onOpen={onOpen}
      amend={amend}
      overlay={(picture) => <CardButtons picture={picture} controls={controls} />}
    />
  );
}

function play(run: Simulation, offer: Offer): void {
  const [move] = offer.moves;
  if (move !== undefined) makeMove(move, offerWords(run, offer, move));
}

function controlsOf(run: Simulation, world: World): Controls {
  const offers = offersAt(run, world);
  const handler = world.isHeld ? handlerAt(run, world.at) : undefined;
  return new Map(
    world.processes.map(({ id }) => {
      const own = offers.filter((offer) => 'process' in offer && offer.process === id);
      const buttons = own.flatMap((offer) => buttonOf(run, offer) ?? []).slice(0, BUTTONS_PER_CARD);
      return [id, { buttons, note: handler?.process === id ? strings.ran(handler.name) : '' }];
    }),
  );
}

function buttonOf(run: Simulation, offer: Offer): CardButton | undefined {
  const [move] = offer.moves;
  if (move === undefined) return undefined;
  const onPress = () => play(run, offer);
  if (offer.about === 'operation')
    return { text: printOperation(offer.request), name: offerWords(run, offer, move), onPress };
  if (move.kind === 'restart')
    return { text: strings.restartIt, name: strings.restart(nameOf(run, move.process)), onPress };
  if (offer.about !== 'timer' || move.kind !== 'trigger') return undefined;
  const text = timerTitle(run, move.timer, move.nth, offer.peer);
  return { text, name: strings.letRunOut(text, nameOf(run, move.process)), onPress };
}
