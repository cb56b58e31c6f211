/** From a protocol's two tables, all that writes and reads its messages and steps with their types. */
import { type MessageSpecs, type StepSpecs, senderOf, stepperOf } from './messages.ts';
import { readerOf } from './reader.ts';

/** Raft takes `senderOf` and `stepperOf` alone: the first load goes without the reader (docs/adr/0015). */
export function vocabularyOf<Messages extends MessageSpecs, Steps extends StepSpecs>(messages: Messages, steps: Steps) {
  return { send: senderOf(messages), step: stepperOf(steps), ...readerOf(messages, steps) };
}
