/** The actions and settings beside the figure of process models. */
import type { Controls, Scenario } from '../toolkit.ts';
import * as strings from './strings.ts';

export const controls = ({ processes: [server], model }: Scenario): Controls => ({
  actions: [
    {
      fault: `crash ${server} for=500ms`,
      title: model.process === 'crash-stop' ? strings.crashTheServer : strings.crashTheServerBriefly,
    },
    { fault: `corrupt ${server} behaviour=boast for=500ms`, lies: true, title: strings.letTheServerLie },
  ],
  settings: [
    {
      title: strings.processModel,
      choices: [
        { title: strings.crashStopModel, model: { process: 'crash-stop' } },
        { title: strings.crashRecoveryModel, model: { process: 'crash-recovery' } },
        { title: strings.arbitraryModel, model: { process: 'arbitrary' } },
      ],
    },
    { flaw: 'reply-before-writing', title: strings.writeBeforeReplying },
  ],
});
