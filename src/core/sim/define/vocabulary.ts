/** Typed writers and readers for a protocol's messages and steps. */
import { type MessageSpecs, type StepSpecs, senderOf, stepperOf } from './messages.ts';
import { readerOf } from './reader.ts';

export function vocabularyOf<Messages extends MessageSpecs, Steps extends StepSpecs>(messages: Messages, steps: Steps) {
  return { send: senderOf(messages), step: stepperOf(steps), ...readerOf(messages, steps) };
}
